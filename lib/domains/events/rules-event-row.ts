import type { Event } from '#lib/db/generated/client'
import { renderMarkdown } from '#lib/markdown/render'
import { type Failure, ok, type Result, wrongField } from '#lib/result'
import { clockChangeError, dayAfter, localDateOf, localTimeToInstant } from '#lib/time/dates'
import { t } from '#lib/translation/t'
import { withRowsOf } from './rules-with.ts'
import type { EventMode, TimesOfDay } from './schema.ts'
import {
  type EventSettings,
  eventSettings,
  mapSettings,
  pick,
  pickFromEachSetting,
  type SettingName,
  settingNames,
  withUnusedSettingsReset,
} from './schema-settings.ts'
import type { EventRow } from './store.ts'

/** When an event starts and ends, in local time. An end before the start is on the next day. */
export type LocalTimes = {
  date: string
  startTime?: string | null | undefined
  endTime?: string | null | undefined
  timeZone: string
}

const endDay = ({ date, startTime, endTime }: LocalTimes) =>
  endsNextDay({ startTime, endTime }) ? dayAfter(date) : date

/** The error for a start or end time that daylight saving time skips or repeats; null if both times are valid. */
export function checkDaylightSavingTimes(event: LocalTimes): { ok: false; failure: Failure } | null {
  const { date, startTime = null, endTime = null, timeZone } = event
  const start = clockChangeError({ date, time: startTime, timeZone })
  if (start) return wrongField('startTime', start)
  const end = clockChangeError({ date: endDay(event), time: endTime, timeZone })
  return end === null ? null : wrongField('endTime', end)
}

/**
 * Converts an event's local start and end to instants. Null if daylight saving time skips one of them. See rule 7 in
 * docs/architecture.md.
 */
export function startAndEndInstantsOf(event: LocalTimes): { startsAt: Date; endsAt: Date } | null {
  const { date, startTime = null, endTime = null, timeZone } = event
  const startsAt = localTimeToInstant({ date, time: startTime, timeZone })
  const endsAt = localTimeToInstant({ date: endDay(event), time: endTime, timeZone })
  return startsAt === 'gap' || endsAt === 'gap' ? null : { startsAt, endsAt }
}

/** The mode of an event or series, and the settings that a form or API request included. Null empties one. */
type SentSettings = { mode: EventMode } & { [Name in SettingName]?: EventSettings[Name] | null | undefined }

type SavedSettings = Omit<EventSettings, 'with'> & { with: unknown }

/** Merges the sent settings over the saved or default ones. Resets those that don't apply to the event's mode. */
export function mergeSettings(
  sent: SentSettings,
  saved: SavedSettings = pickFromEachSetting('initial'),
): EventSettings {
  const before = { ...saved, with: withRowsOf(saved) }
  const merged = mapSettings((name) =>
    sent[name] === undefined ? before[name] : (sent[name] ?? eventSettings[name].initial),
  ) as EventSettings

  // Sending a number of online seats turns separate seats on.
  const separateSeats = merged.separateSeats || (sent.separateSeats === undefined && Boolean(sent.onlineSeats))
  const onlineSeats = separateSeats ? merged.onlineSeats : null
  return withUnusedSettingsReset({ ...merged, separateSeats, onlineSeats }, sent.mode)
}

/** The database row for a form's input: the start and end as instants, and the summary as a sanitized syntax tree. */
export function eventRowFromInput(
  input: SentSettings & LocalTimes & Pick<EventRow, 'title' | 'summary' | 'links'>,
): Result<EventRow> {
  const { title, mode, links, date, timeZone, startTime = null, endTime = null } = input
  const times = startAndEndInstantsOf(input)
  if (!times)
    return checkDaylightSavingTimes(input) ?? wrongField('startTime', t('Clocks skip that time. Choose another time.'))
  if (startTime && times.endsAt <= times.startsAt)
    return wrongField('endTime', t('The event has to end after it starts.'))
  const summary = renderMarkdown(input.summary)
  if (!summary.ok) return wrongField('summary', summary.failure.message)
  const { markdown, tree } = summary.value
  const when = { date, startTime, endTime, timeZone, ...times }
  return ok({ title, summary: markdown, summaryTree: tree, mode, links, ...when, ...mergeSettings(input) })
}

const timeColumns = ['date', 'startTime', 'endTime', 'timeZone', 'startsAt', 'endsAt'] as const

export function editableColumnsOf(event: Event): EventRow {
  const row = pick(event, ['title', 'summary', 'summaryTree', 'mode', 'links', ...timeColumns, ...settingNames])
  // The cast is needed because Prisma doesn't know the exact types of the JSON columns and of `mode`.
  return row satisfies Record<keyof EventRow, unknown> as unknown as EventRow
}

/** The error for an event that lacks a time or a place. Null if it has what it needs, or its date is in the past. */
export function checkHasTimeAndPlace(
  { date, timeZone, startTime, mode, place }: EventRow,
  now: Date,
): { ok: false; failure: Failure } | null {
  if (date < localDateOf(now, timeZone)) return null
  if (!startTime) return wrongField('startTime', t('The time is missing.'))
  return mode === 'online' || place ? null : wrongField('place', t('Tell people where to go.'))
}

/** An end time before the start time means the next day. */
export function endsNextDay({ startTime, endTime }: TimesOfDay): boolean {
  return Boolean(startTime && endTime && endTime < startTime)
}
