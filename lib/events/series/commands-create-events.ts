import { recurrenceDays } from '#lib/calendar/recurrence'
import { type Tx, transaction } from '#lib/db/client'
import type { Series } from '#lib/db/generated/client'
import { storeEventUids } from '#lib/events/calendar-uids'
import { applyChanges } from '#lib/events/changes/commands'
import type { Change } from '#lib/events/changes/rules'
import { findUnusedEventSlug } from '#lib/events/commands-slugs'
import { calendarHost } from '#lib/events/queries-calendar'
import { editableColumnsOf, eventRowFromInput } from '#lib/events/rules-event-row'
import { splitTitleAtNumber } from '#lib/events/rules-title-numbers'
import type { EventMode } from '#lib/events/schema'
import { createEvent, publishEventRow, readCommonPrivacySettings } from '#lib/events/store'
import { listTitlesStartingWith } from '#lib/events/store-read'
import { withRowsOf } from '#lib/events/with/rules'
import { newId } from '#lib/ids'
import { enqueueSeatRegulars } from './commands-regulars.ts'
import { isSkippedOrCanceled } from './rules.ts'
import type { SeriesDay } from './rules-event-dates.ts'
import { upcomingStartAndEndOf } from './rules-event-dates.ts'
import { numberTitlesInOrder } from './rules-titles.ts'
import * as store from './store.ts'

/** The dates that start after `now`, in order, except those where daylight saving skips the start or end. */
export function* upcomingDays(
  series: Pick<Series, 'rule' | 'firstDate' | 'startTime' | 'endTime' | 'timeZone'>,
  now: Date,
): Generator<SeriesDay, undefined> {
  for (const date of recurrenceDays(series.rule, series.firstDate)) {
    const day = upcomingStartAndEndOf(series, date, now)
    if (day) yield day
  }
}

type Slot = Pick<store.Occurrence, 'seriesDate' | 'status' | 'skippedFrom' | 'startsAt'>

/**
 * The dates on which events must be created so that the series has `ahead` upcoming ones. Skipped, canceled and past
 * dates don't count, and get no new event.
 */
export function missingSeriesDatesOf(series: Series, events: readonly Slot[], now: Date): string[] {
  const known = new Map(events.map((event) => [event.seriesDate, event]))
  const missing: string[] = []
  let aheadCount = 0
  for (const { date } of upcomingDays(series, now)) {
    if (aheadCount === series.ahead) break
    const event = known.get(date)
    if (series.skipped.includes(date) || (event && (isSkippedOrCanceled(event) || event.startsAt <= now))) continue
    if (!event) missing.push(date)
    aheadCount += 1
  }
  return missing
}

export function listTitlesWithSamePrefix(tx: Tx, title: string): Promise<string[]> {
  return listTitlesStartingWith(splitTitleAtNumber(title)?.before ?? title, tx)
}

/**
 * Computes the numbers in a series' titles ("Chat #4") in date order, as if `changes` were applied, the events in
 * `removed` deleted, and new ones added on `days`.
 * @returns `changes` plus a change for each other event that gets a new number, and a title for each new event
 */
export async function computeSeriesTitleNumbers(
  tx: Tx,
  series: Pick<Series, 'id' | 'title'>,
  now: Date,
  {
    changes = [],
    removed = [],
    days = [],
  }: { changes?: readonly Change[]; removed?: readonly string[]; days?: readonly string[] },
): Promise<{ changes: Change[]; added: { date: string; title: string }[] }> {
  const events = await store.listOccurrences(tx, series.id)
  const others = (await listTitlesWithSamePrefix(tx, series.title)).filter(
    (title) => !events.some((event) => event.title === title),
  )
  const byEvent = new Map(changes.map((change) => [change.event.id, change]))
  const existing = events
    .filter(({ id }) => !removed.includes(id))
    .map((event) => {
      const row = byEvent.get(event.id)?.row ?? editableColumnsOf(event)
      return {
        date: row.date,
        title: row.title,
        fixed: row.startsAt <= now || event.ownFields.includes('title'),
        saved: { event, row },
      }
    })
  const all = [...existing, ...days.map((date) => ({ date, title: null, fixed: false, saved: null }))]
  all.sort((one, other) => one.date.localeCompare(other.date))
  const titles = numberTitlesInOrder(series.title, all, others)
  const added = []
  for (const [at, { date, saved }] of all.entries()) {
    const title = titles[at] ?? series.title
    if (!saved) added.push({ date, title })
    else if (title !== saved.row.title)
      byEvent.set(saved.event.id, { ...byEvent.get(saved.event.id), event: saved.event, row: { ...saved.row, title } })
  }
  return { changes: [...byEvent.values()], added }
}

/**
 * Creates the upcoming events that a series lacks, and returns their ids. They get the privacy settings of the event
 * `copyOf`, or else those that all the series' events share. Idempotent. The caller must lock the series and its
 * events.
 */
export async function createMissingSeriesEvents(tx: Tx, series: Series, now: Date, copyOf?: string): Promise<string[]> {
  const days = missingSeriesDatesOf(series, await store.listOccurrences(tx, series.id), now)
  if (days.length === 0) return []
  const { changes, added } = await computeSeriesTitleNumbers(tx, series, now, { days })
  await applyChanges(tx, null, changes)
  const made: string[] = []
  const privacy = await readCommonPrivacySettings(tx, copyOf ? { id: copyOf } : { seriesId: series.id })
  for (const day of added) made.push(await createOccurrence(tx, series, { ...day, ...privacy }, now))
  return made
}

async function createOccurrence(
  tx: Tx,
  series: Series,
  { date, title, ...privacy }: { date: string; title: string; chathamHouse: boolean; notesHidden: boolean },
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
  if (!(await createEvent(tx, { ...row.value, ...privacy, id, slug, seriesId, seriesDate: date, coverId, coverAlt })))
    throw new Error('A free address was taken.')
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
