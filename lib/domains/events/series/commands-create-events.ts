import { storeEventUids } from '#domains/events/calendar/calendar-uids'
import { calendarHost } from '#domains/events/calendar/queries'
import { applyChanges } from '#domains/events/changes/commands'
import { computeSeriesTitleNumbers } from '#domains/events/changes/commands-title-numbers'
import { findUnusedEventSlug } from '#domains/events/commands-slugs'
import { isSkippedOrCanceled, isTwiceMonthly, patternOf } from '#domains/events/recurrence/rules'
import { isInBreak } from '#domains/events/recurrence/rules-break'
import * as store from '#domains/events/recurrence/store'
import { enqueueSeatRegulars } from '#domains/events/regulars/commands'
import { eventRowFromInput } from '#domains/events/rules-event-row'
import { withRowsOf } from '#domains/events/rules-with'
import type { EventMode } from '#domains/events/schema'
import { createEvent, publishEventRow } from '#domains/events/store'
import { stricterSeriesPrivacyOf } from '#domains/site/rules-inherited-privacy'
import { readBoardDefaults } from '#domains/site/store'
import { type Tx, transaction } from '#lib/db/client'
import type { Series } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { upcomingDays } from './activity.ts'
import { saveDatePrivacy } from './commands-privacy.ts'
import { seriesPrivacyOf } from './rules-privacy.ts'

type Slot = Pick<store.Occurrence, 'seriesDate' | 'date' | 'status' | 'skippedFrom' | 'startsAt'>

/**
 * `fillsGaps` also adds the dates before the last existing one, beyond `ahead`: those that a shorter break frees, or that a new
 * rhythm brings. Added later, they would be numbered out of order, because a number that was emailed doesn't change silently.
 */
type Options = { fillsGaps?: boolean }

/** Half a year of weekly dates. Any further gap is filled as its time comes. */
const maxEventsWithGapsFilled = 26

/**
 * The dates on which events must be created so that the series has `ahead` upcoming ones. Skipped, canceled and past
 * dates, and those in a break, don't count and get no new event. None while the series is quiet.
 */
export function missingSeriesDatesOf(
  series: Series,
  events: readonly Slot[],
  now: Date,
  { fillsGaps = isTwiceMonthly(patternOf(series.rule).repeat) }: Options = {},
): string[] {
  if (series.quietSince) return []

  // An event that was moved takes its new day too, even if it was then canceled.
  const takenDays = events.filter(({ skippedFrom }) => !skippedFrom).map(({ date }) => date)
  const known = new Set([...series.skipped, ...takenDays, ...events.map(({ seriesDate }) => seriesDate)])
  const upcoming = events
    .filter((event) => !isSkippedOrCanceled(event) && event.startsAt > now)
    .map(({ seriesDate }) => seriesDate)
  const missing: string[] = []
  let count = 0
  for (const { date } of upcomingDays(series, now)) {
    const isInGap = fillsGaps && upcoming.some((day) => day > date)
    if (count >= (isInGap ? maxEventsWithGapsFilled : series.ahead)) break
    if (isInBreak(series, date) && !series.backOn) break

    const isMissing = !known.has(date) && !isInBreak(series, date)
    if (isMissing) missing.push(date)
    if (isMissing || upcoming.includes(date)) count += 1
  }
  return missing
}

/**
 * Creates the upcoming events that a series lacks, and returns their ids. Idempotent. The caller must lock the series
 * and its events.
 */
export async function createMissingSeriesEvents(
  tx: Tx,
  series: Series,
  now: Date,
  options?: Options,
): Promise<string[]> {
  const days = missingSeriesDatesOf(series, await store.listOccurrences(tx, series.id), now, options)
  if (days.length === 0) return []
  const { changes, added } = await computeSeriesTitleNumbers(tx, series, now, { days, isSilent: true })
  await applyChanges(tx, null, changes)
  const made: string[] = []
  for (const day of added) made.push(await createOccurrence(tx, series, day, now))
  return made
}

async function createOccurrence(
  tx: Tx,
  series: Series,
  { date, title }: { date: string; title: string },
  now: Date,
): Promise<string> {
  const row = eventRowFromInput({
    ...series,
    with: withRowsOf(series),
    mode: series.mode as EventMode,
    title,
    date,
    links: [],
  })
  if (!row.ok) throw new Error(`A series has an event that can’t be saved: ${row.failure.message}`)
  const id = newId()
  const slug = await findUnusedEventSlug(tx, id, row.value)
  const { id: seriesId, coverId, coverAlt } = series
  if (!(await createEvent(tx, { ...row.value, id, slug, seriesId, seriesDate: date, coverId, coverAlt })))
    throw new Error('A free address was taken.')
  const privacy = stricterSeriesPrivacyOf(series, await readBoardDefaults(tx))
  await saveDatePrivacy(tx, { id, privacy, given: seriesPrivacyOf(series) })
  await storeEventUids(tx, calendarHost(), id)
  if (series.publishes) {
    await publishEventRow(tx, id, now)
    await enqueueSeatRegulars(tx, id)
  }
  return id
}

/**
 * Creates the upcoming events that any series lacks. Idempotent, even in two processes at once. If a series fails, the
 * rest still run; then the first error is thrown.
 */
export async function createMissingEventsOfAllSeries(): Promise<void> {
  const errors: unknown[] = []
  for (const id of await store.listSeriesIds())
    await lockAndCreateMissingEvents(id).catch((error: unknown) => errors.push(error))
  if (errors.length > 0) throw errors[0]
}

async function lockAndCreateMissingEvents(id: string): Promise<void> {
  await transaction(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (locked) await createMissingSeriesEvents(tx, locked.series, locked.now)
  })
}
