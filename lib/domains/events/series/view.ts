import type { LocalStartSummary } from '#domains/events/changes/rules-time-zones'
import type { Confirmation } from '#domains/events/changes/view'
import { type Pattern, patternOf } from '#domains/events/recurrence/rules'
import type { BreakDays } from '#domains/events/recurrence/rules-break'
import type { OwnSetting } from '#domains/events/recurrence/rules-inherited-settings'
import type { EventStatus } from '#domains/events/rules-status'
import { type ApiSettings, mapSettings, type SettingGroup } from '#domains/events/schema-settings'
import type { Series } from '#lib/db/generated/client'
import { seriesPrivacyOf } from './rules-privacy.ts'

/** The effects of saving a series, for a preview. Times are ISO strings in UTC. */
export type SeriesPlan = {
  timeZone: string
  dates: { startsAt: string; endsAt: string }[]
  /** Whether the series continues after the listed `dates`. */
  goesOn: boolean
  /** The days of new events that come before an existing one. They may go beyond `dates`. */
  gapDays: string[]
  /** Set if the edit changes how many days ahead subscribers are invited. */
  newInvitation: { inviteDays: number | null } | null
  /**
   * `changed` counts the events that change. Of those that no longer fit the rule, `removed` are deleted and `kept`
   * stay. `emails` counts the people who get an email.
   */
  changed: number
  removed: number
  kept: number
  emails: number
  /** The new start times in the guests' time zones, where these differ from the event's or fall at night. */
  newStarts: LocalStartSummary[]
  /** Events that keep their own settings instead of following the edit. */
  exceptions: {
    id: string
    title: string
    startsAt: string
    timeZone: string
    keeps: SettingGroup[]
    ownSettings: OwnSetting[]
    /** Such as "title and place". */
    ownSettingsText: string
  }[]
  confirmation: Confirmation
}

export const seriesActivities = ['running', 'quiet', 'on-break', 'ended'] as const
export type SeriesActivity = (typeof seriesActivities)[number]

export type SeriesView = Pattern & {
  id: string
  title: string
  startTime: string
  endTime: string
  timeZone: string
  /** The start of the series' next event. `upcoming` is the number of its upcoming events. */
  next: Date | null
  upcoming: number
  activity: SeriesActivity
}

/** An upcoming date of a series. `event` is null if the date is skipped. */
export type SeriesDate = {
  /** The date that the series' recurrence rule gives this event, even if the event was moved to another day. */
  date: string
  startsAt: Date
  timeZone: string
  event: {
    id: string
    title: string
    status: EventStatus
    endsAt: Date
    overAt: Date
    going: number
    ownFields: SettingGroup[]
    ownSettings: OwnSetting[]
    /**
     * Whether the event has started, or has invitations, RSVPs or content. Such an event can be canceled, but its date
     * can't be skipped.
     */
    begun: boolean
    /** Whether the event is published but not yet announced to subscribers. `invitesAt` is when that is scheduled. */
    unannounced: boolean
    invitesAt: Date | null
  } | null
  /** The hidden event of a skipped date, which returns when the date is restored. */
  skippedEvent: { id: string; title: string } | null
}

export type EditableSeries = ReturnType<typeof toEditableSeries>

/** Converts a series to the field names of its form. Blank fields are undefined. */
export function toEditableSeries(
  series: Series & { activity: SeriesActivity; break: BreakDays | null; dates: SeriesDate[] },
) {
  const { id, revision, title, summary, startTime, endTime, timeZone, mode, ahead, publishes, dates } = series
  const { repeat, weekday, until } = patternOf(series.rule)
  return {
    id,
    revision,
    title,
    summary,
    repeat,
    weekday,
    from: series.firstDate,
    until: until ?? undefined,
    startTime,
    endTime,
    timeZone,
    mode,
    ...(mapSettings((name) => series[name] ?? undefined) as ApiSettings),
    rsvpHours: series.rsvpHours,
    ahead,
    publishes,
    inviteDays: series.inviteDays,
    ...seriesPrivacyOf(series),
    activity: series.activity,
    break: series.break,
    dates,
  }
}
