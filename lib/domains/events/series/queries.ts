import { computeSeriesTitleNumbers } from '#domains/events/changes/commands-title-numbers'
import { previewChanges } from '#domains/events/changes/queries'
import { isRemovalBlocked } from '#domains/events/changes/rules-delete-or-unpublish'
import { readDependentRecordKinds } from '#domains/events/changes/store-dependent-records'
import type { Confirmation } from '#domains/events/changes/view'
import { listUnannouncedEvents } from '#domains/events/invitations/store'
import { countSeatedPeopleByEvent } from '#domains/events/lists/store'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { isSkippedOrCanceled, patternOf } from '#domains/events/recurrence/rules'
import { type BreakDays, breakOf, isInBreak } from '#domains/events/recurrence/rules-break'
import { overriddenSettingsOf, settingGroupsOf } from '#domains/events/recurrence/rules-inherited-settings'
import * as store from '#domains/events/recurrence/store'
import { noSuchSeries } from '#domains/events/rules'
import { type SeriesPrivacy, stricterSeriesPrivacyOf } from '#domains/site/rules-inherited-privacy'
import { readBoardDefaults } from '#domains/site/store'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event, Series } from '#lib/db/generated/client'
import { isId } from '#lib/ids'
import { ok, type Result } from '#lib/result'
import { formatDay } from '#lib/time/date-format'
import { localDateOf, localTimeToInstant } from '#lib/time/dates'
import { t } from '#lib/translation/t'
import { activityOf, upcomingDays } from './activity.ts'
import {
  allDatesPassed,
  computeSeriesEventChanges,
  emptySeriesChanges,
  type SeriesChanges,
  toEditedSeriesRow,
  toSeriesRow,
} from './commands-compute-event-changes.ts'
import { planSeriesEnd } from './commands-end.ts'
import { readPrivacyOfNewSeries } from './commands-privacy.ts'
import { differingPrivacyNames } from './rules-privacy.ts'
import type { SeriesEdit, SeriesEnd, SeriesInput } from './schema.ts'
import { listDatePrivacy } from './store-privacy.ts'
import {
  type EditableSeries,
  type SeriesActivity,
  type SeriesDate,
  type SeriesPlan,
  type SeriesView,
  toEditableSeries,
} from './view.ts'

/** Lists all series, sorted by their next event, soonest first. Empty for everyone but organizers. */
export async function listSeries(actor: Actor): Promise<SeriesView[]> {
  if (!mayEditEvents(actor)) return []
  const rows = await store.listSeries()
  return rows.map((series) => {
    const { id, title, startTime, endTime, timeZone, next, upcoming } = series
    const activity = activityOf(series, new Date())
    return { id, title, startTime, endTime, timeZone, next, upcoming, activity, ...patternOf(series.rule) }
  })
}

/** All series, for the API. Refuses anyone but organizers. */
export async function getSeriesList(actor: Actor): Promise<Result<{ series: SeriesView[] }>> {
  return mayEditEvents(actor) ? ok({ series: await listSeries(actor) }) : eventEditRefusal()
}

/** A series for the API, with the same field names as a request to edit it. Blank fields are left out. */
export async function getEditableSeries(actor: Actor, id: string): Promise<Result<EditableSeries>> {
  const found = await getSeriesForOrganizer(actor, id)
  return found.ok ? ok(toEditableSeries(found.value)) : found
}

/** The privacy that the form of a new series starts with. Only organizers get that of the event `copyOf`. */
export function getPrivacyOfNewSeries(actor: Actor, copyOf?: string): Promise<SeriesPrivacy> {
  return readPrivacyOfNewSeries(db(), mayEditEvents(actor) ? copyOf : undefined)
}

/** `privacy` is what a new date gets: the series' settings, or the site's defaults where those are stricter. */
export type ManagedSeries = Series & {
  activity: SeriesActivity
  break: BreakDays | null
  dates: SeriesDate[]
  hasRsvps: boolean
  privacy: SeriesPrivacy
}

export async function getSeriesForOrganizer(actor: Actor, id: string): Promise<Result<ManagedSeries>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const series = isId(id) ? await store.findSeries(id) : null
  if (!series) return noSuchSeries()
  const now = new Date()
  const events = (await store.listOccurrences(db(), id)).filter(({ overAt }) => overAt > now)
  const ids = events.map((event) => event.id)
  const [ties, going] = await Promise.all([readDependentRecordKinds(db(), ids), countSeatedPeopleByEvent(ids)])
  const unannounced = new Map(
    (await listUnannouncedEvents(db(), { seriesId: id })).map((each) => [each.id, each.sendsAt]),
  )

  const privacy = stricterSeriesPrivacyOf(series, await readBoardDefaults(db()))
  const ownPrivacy = new Map(
    (await listDatePrivacy(db(), ids)).map((date) => [date.id, differingPrivacyNames(date.privacy, privacy)]),
  )
  const ownSettingsOf = (event: Event) => [...overriddenSettingsOf(event), ...(ownPrivacy.get(event.id) ?? [])]

  const withEvent = events.map((event) => ({
    date: event.seriesDate,
    startsAt: event.startsAt,
    timeZone: event.timeZone,
    skippedEvent: event.skippedFrom && { id: event.id, title: event.title },
    event: event.skippedFrom
      ? null
      : {
          id: event.id,
          title: event.title,
          status: event.status,
          endsAt: event.endsAt,
          overAt: event.overAt,
          going: going.get(event.id) ?? 0,
          ownFields: settingGroupsOf(ownSettingsOf(event)),
          ownSettings: ownSettingsOf(event),
          begun: isRemovalBlocked('skip', ties.get(event.id) ?? []) || event.startsAt <= now,
          unannounced: unannounced.has(event.id),
          invitesAt: unannounced.get(event.id) ?? null,
        },
  }))
  const dates = [...withEvent, ...upcomingSkippedDatesOf(series, now)]
  return ok({
    ...series,
    activity: activityOf(series, now),
    break: breakOf(series, now),
    privacy,
    hasRsvps: await store.hasRsvps(db(), id),
    dates: dates.toSorted((one, other) => +one.startsAt - +other.startsAt),
  })
}

function upcomingSkippedDatesOf({ skipped, startTime, timeZone }: Series, now: Date): SeriesDate[] {
  return skipped.flatMap((date) => {
    const startsAt = localTimeToInstant({ date, time: startTime, timeZone })
    return startsAt === 'gap' || date < localDateOf(now, timeZone)
      ? []
      : [{ date, startsAt, timeZone, event: null, skippedEvent: null }]
  })
}

/** How many people `renumberSeries` would email. Null if the numbers are in order. Saves nothing. */
export async function previewRenumbering(actor: Actor, series: ManagedSeries): Promise<{ emails: number } | null> {
  const { changes } = await computeSeriesTitleNumbers(db(), series, new Date(), {})
  return changes.length > 0 ? { emails: (await previewChanges(actor, changes)).emails } : null
}

/** Previews a new series: its first dates. Saves nothing. */
export async function previewNewSeries(actor: Actor, input: SeriesInput): Promise<Result<SeriesPlan>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()

  const next = toSeriesRow(input)
  return next.ok ? previewSeriesRow(actor, null, next.value) : next
}

/** Previews an edit of a series: its next dates, and the changes to existing events. Saves nothing. */
export async function previewSeriesEdit(actor: Actor, id: string, edit: SeriesEdit): Promise<Result<SeriesPlan>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const series = await store.findSeries(id)
  if (!series) return noSuchSeries()

  const next = toEditedSeriesRow(series, edit)
  return next.ok ? previewSeriesRow(actor, series, next.value) : next
}

async function previewSeriesRow(
  actor: Actor,
  series: Series | null,
  next: store.SeriesRow,
): Promise<Result<SeriesPlan>> {
  const now = new Date()
  const plan = series ? await computeSeriesEventChanges(db(), series, next, now) : ok(emptySeriesChanges())
  if (!plan.ok) return plan
  const { changes, events, skipped, removed, intoBreak, kept, exceptions, gapDays } = plan.value
  const { timeZone, ahead, inviteDays = null } = next
  const dates: SeriesPlan['dates'] = []
  for (const day of upcomingDays(next, now)) {
    // During a break without an end, the preview shows the dates that Resume brings.
    const event = events.find(({ seriesDate, skippedForBreak }) => seriesDate === day.date && !skippedForBreak)
    if (!event && series?.backOn && isInBreak(series, day.date)) continue
    const { startsAt, endsAt } = event ?? day
    if (skipped.includes(day.date) || (event && isSkippedOrCanceled(event)) || startsAt <= now) continue
    if (dates.push({ startsAt: startsAt.toISOString(), endsAt: endsAt.toISOString() }) > ahead) break
  }
  if (dates.length === 0 && !series) return allDatesPassed()
  const { confirmation, ...forGuests } = await previewChanges(actor, changes)
  return ok({
    timeZone,
    dates: dates.slice(0, ahead).sort((one, other) => (one.startsAt < other.startsAt ? -1 : 1)),
    goesOn: dates.length > ahead,
    gapDays,
    newInvitation: series && series.inviteDays !== inviteDays ? { inviteDays } : null,
    changed: countChangedEvents(plan.value),
    removed: removed.length + intoBreak.length,
    kept,
    exceptions,
    ...forGuests,
    // `changes` is left empty, because the preview's list of dates already shows them.
    confirmation: { ...confirmation, changes: [] },
  })
}

/** Leaves out skipped and canceled events, whose privacy changes too. */
function countChangedEvents({ changes, events, privacy }: SeriesChanges): number {
  const takesPrivacy = ({ id }: Event) => privacy.some((change) => change.id === id && change.takes.length > 0)
  const withNewPrivacy = events.filter((event) => !isSkippedOrCanceled(event) && takesPrivacy(event))
  return new Set([...changes.map(({ event }) => event.id), ...withNewPrivacy.map(({ id }) => id)]).size
}

/** What ending a series would do. Saves nothing. */
export async function previewSeriesEnd(actor: Actor, id: string, end: SeriesEnd): Promise<Result<Confirmation>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  if (!(await store.findSeries(id))) return noSuchSeries()
  const { changes, cancelled, deleted, kept } = await planSeriesEnd(db(), id, end, new Date())
  const { confirmation } = await previewChanges(actor, changes)
  const listed = (what: string, events: readonly Event[]) => {
    // A skipped date is stored as a draft, but it is off already.
    const days = events
      .filter(({ skippedFrom }) => !skippedFrom)
      .sort((a, b) => a.startsAt.getTime() - b.startsAt.getTime())
      .map(({ startsAt, timeZone }) => formatDay(startsAt, timeZone))
    return days.length === 0 ? [] : [[what, ...days].join('\n')]
  }
  const lines = [
    ...listed(t('These events are canceled:'), cancelled),
    ...listed(t('These drafts are deleted:'), deleted),
    ...listed(t('These drafts stay, because they have their own text, topics, or invitations:'), kept),
  ]
  return ok({ ...confirmation, changes: [...lines, t('The series adds no later events.')] })
}
