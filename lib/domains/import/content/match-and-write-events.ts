import { calendarUidOf } from '#domains/events/calendar/queries'
import { createSlugGenerator } from '#domains/events/commands-slugs'
import { countOpenNotesRequests } from '#domains/events/notes-recipients/store'
import { recurrenceRuleOf } from '#domains/events/recurrence/rules'
import { createSeries, lockSeriesAndEvents, setSkippedDates } from '#domains/events/recurrence/store'
import { eventRowFromInput, mergeSettings } from '#domains/events/rules-event-row'
import { createMissingSeriesEvents } from '#domains/events/series/commands-create-events'
import { type CompleteEvent, createEvents } from '#domains/events/store'
import type { PlannedEvent, PlannedSeries, Problem, Verdict } from '#domains/import/planned-item-types'
import { type KnownEvent, listEventsOnDates } from '#domains/import/store'
import { seriesEventsAhead } from '#domains/import/view'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import { type NewNotes, readEventPrivacySettings } from '#domains/notes/store'
import { checkMayPublishNotes } from '#domains/notes/text/rules-start-and-publish'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { renderMarkdown } from '#lib/markdown/render'
import { joinWithAnd } from '#lib/text/wording'
import { localDateOf } from '#lib/time/dates'
import { t, tIn } from '#lib/translation/t'
import { unwrapOrAbort, type WriteContext, writeInBatches } from './write-context.ts'

/**
 * Maps each imported event to the id under which it is saved. `exists` means that the site or an earlier item of this
 * import already has the event, so only the notes are saved.
 */
export type EventTargets = Map<PlannedEvent, { id: string; exists: boolean }>

/**
 * Matches the events in the files with those on the site or in an imported calendar, by day and title. Notes rarely
 * have the event's title, so they also match if their day has only one uncanceled event. A matched event receives only
 * the notes. The file's description, links and call details are left out, and reported in `problems`.
 */
export async function matchEventsWithSite(
  tx: Tx,
  verdicts: readonly Verdict<PlannedEvent>[],
  problems: Problem[],
): Promise<EventTargets> {
  const dates = verdicts.map(({ item }) => item.date)
  const byDay = Map.groupBy(await listEventsOnDates(tx, dates), ({ date }) => date)
  const waiting = await countOpenNotesRequests(tx)
  const targets: EventTargets = new Map()
  const added: KnownEvent[] = []
  const { calendar = [], others = [] } = Object.groupBy(verdicts, ({ item }) =>
    item.fromCalendar ? 'calendar' : 'others',
  )
  const place = (verdict: Verdict<PlannedEvent>) => {
    const { item } = verdict
    const { title, date, startTime = null } = item
    const ofDay = (byDay.get(date) ?? [])
      .filter((event) => !event.startTime || !startTime || event.startTime === startTime)
      .filter((event) => !(item.notes && event.isCancelled))
    const [only] = ofDay.length === 1 && !item.fromCalendar ? ofDay : []
    const same =
      ofDay.find((event) => event.title.toLowerCase() === title.toLowerCase()) ??
      (only?.hasNotes && item.notes ? undefined : only)
    if (!same) {
      const id = newId()
      targets.set(item, { id, exists: false })
      added.push({ id, title, date, startTime, isCancelled: item.status === 'cancelled', hasNotes: false })
    } else if (item.notes && !same.hasNotes) {
      same.hasNotes = true
      targets.set(item, { id: same.id, exists: true })
      verdict.note = remarkOnAddedNotes(same.title, item.status === 'draft', waiting.get(same.id))
      const message = stripEventDetailsExceptNotes(item, same.title)
      if (message) problems.push({ file: item.file, line: item.line, message })
    } else Object.assign(verdict, { outcome: 'known', note: t('“{title}” is on this day.', { title: same.title }) })
  }
  calendar.forEach(place)
  for (const event of added) byDay.set(event.date, [...(byDay.get(event.date) ?? []), event])
  others.forEach(place)
  await keepConfidentialNotesAsDrafts(tx, targets, byDay, problems)
  return targets
}

/**
 * Keeps notes as drafts if their event's privacy settings forbid publishing them, and reports why. Notes that become a
 * new event must also pass the settings of the other events on that day, since they may really be about one of those.
 */
async function keepConfidentialNotesAsDrafts(
  tx: Tx,
  targets: EventTargets,
  byDay: Map<string, KnownEvent[]>,
  problems: Problem[],
): Promise<void> {
  const noted = [...targets].flatMap(([item, { id, exists }]) => {
    const others = exists ? [] : (byDay.get(item.date) ?? [])
    return item.notes ? { item, notes: item.notes, ids: [id, ...others.map((event) => event.id)] } : []
  })
  const read = await readEventPrivacySettings(tx, [...new Set(noted.flatMap(({ ids }) => ids))])
  const events = Map.groupBy(read, ({ id }) => id)
  for (const { item, notes, ids } of noted) {
    const settings = ids.flatMap((id) => events.get(id) ?? [])
    const checked = checkMayPublishNotes(notes, settings)
    if (checked.ok) continue
    item.notesHeld = true
    problems.push({ file: item.file, line: item.line, message: checked.failure.message })
  }
}

function remarkOnAddedNotes(title: string, isDraft: boolean, count = 0): string {
  const remark = isDraft
    ? t('Its notes go to “{title}”, as a draft.', { title })
    : t('Its notes go to “{title}”.', { title })
  if (count === 0) return remark
  return `${remark} ${t('To email them to {count, plural, one {the # who asked} other {the # who asked}}, save them in Organize.', { count })}`
}

/** Removes an event's description, links and call details. Returns a remark that names what was removed, or ''. */
function stripEventDetailsExceptNotes(event: PlannedEvent, title: string): string {
  const { summary, links, joinUrl, joinDetails = '' } = event
  Object.assign(event, { summary: '', links: [], joinUrl: undefined, joinDetails: undefined })
  const lines = [...links.map(({ url }) => url), joinUrl, ...joinDetails.split('\n')].filter(Boolean)
  const names = [
    ...(summary ? [tIn('in the list of what we left out', 'this description')] : []),
    ...lines.map((line) => `“${line}”`),
  ]
  if (names.length === 0) return ''
  return t('“{title}” gets only the notes, so we left out {list}.', { title, list: joinWithAnd(names) })
}

/** An import keeps both even if they don't fit the format, which it may have got wrong. */
function placeAndLinkOf({ place, joinUrl }: PlannedEvent | PlannedSeries) {
  return { place: place ?? null, joinUrl: joinUrl ?? null }
}

/**
 * Creates an imported series, with automatic invitations off, and returns its id. `leftOut` are upcoming dates that
 * were not imported, for which the series must not create events either.
 */
async function writeSeries({ tx, draft }: WriteContext, series: PlannedSeries, leftOut: string[]): Promise<string> {
  const { title, summary, startTime, endTime, timeZone, from } = series
  const { mode = 'in-person', place = null, joinDetails } = series
  const { id } = await createSeries(tx, {
    ...{ id: newId(), title, summary, startTime, endTime, timeZone, mode },
    rule: recurrenceRuleOf(series.pattern),
    firstDate: from,
    fromDate: from,
    ahead: seriesEventsAhead,
    inviteDays: null,
    ...mergeSettings({ mode, joinDetails }),
    ...placeAndLinkOf(series),
    publishes: !draft && !series.status && (mode === 'online' || place !== null),
  })
  await setSkippedDates(tx, id, [...series.skipped, ...leftOut])
  return id
}

/**
 * Creates series, events and their notes, directly as drafts, published or canceled.
 * @param before - runs before an event's texts are rendered
 */
export async function writeSeriesAndEvents(
  writing: WriteContext,
  verdicts: readonly Verdict[],
  targets: EventTargets,
  before: (event: PlannedEvent) => Promise<void>,
): Promise<void> {
  const { tx, now } = writing
  const leftOut = Map.groupBy(
    verdicts.flatMap(({ item, outcome }) => (item.kind === 'event' && outcome !== 'new' && item.series) || []),
    ({ key }) => key,
  )
  const seriesIds = new Map<string, string>()
  for (const { item, outcome } of verdicts) {
    if (item.kind !== 'series' || outcome !== 'new') continue
    const dates = (leftOut.get(item.key) ?? []).map(({ date }) => date).filter((date) => date >= item.from)
    seriesIds.set(item.key, await writeSeries(writing, item, dates))
  }
  if (targets.size === 0 && seriesIds.size === 0) return
  const slugOf = await createSlugGenerator(tx)
  await writeInBatches([...targets], {
    lengthOf: ([{ summary, notes = '' }]) => summary.length + notes.length,
    async prepare([planned, { id, exists }]) {
      await before(planned)
      const { event, notes } = eventAndNotesRowsOf(writing, planned, id, seriesIds.get(planned.series?.key ?? ''))
      return { events: exists ? [] : [{ ...event, slug: slugOf(event) }], notes }
    },
    async write(batch) {
      const [events, notes] = [batch.flatMap((rows) => rows.events), batch.flatMap((rows) => rows.notes ?? [])]
      if (!(await createEvents(tx, events))) throw new Error('A free address was taken.')
      await upsertManyNotes(tx, notes)
    },
  })
  // Create the series' upcoming events now. If the hourly series job created them, they would trigger webhooks.
  for (const id of seriesIds.values()) {
    const locked = await lockSeriesAndEvents(tx, id)
    if (locked) await createMissingSeriesEvents(tx, locked.series, now)
  }
}

function eventAndNotesRowsOf(
  { now, draft }: WriteContext,
  event: PlannedEvent,
  id: string,
  seriesId?: string,
): { event: Omit<CompleteEvent, 'slug'>; notes: NewNotes | null } {
  const isDraft = draft || event.status === 'draft'
  const { mode = 'in-person', date, timeZone, notes } = event
  const row = unwrapOrAbort(event, eventRowFromInput({ ...event, mode }))
  // Backdate the event, so that feeds don't show old events and notes as news.
  const at = new Date(Math.min(row.endsAt.getTime(), now.getTime()))
  const inSeries = seriesId && event.series && { seriesId, seriesDate: event.series.date }
  // A canceled event of a series stays canceled even when importing as drafts. If it became a draft, someone could
  // publish it and so undo the cancellation.
  const state =
    event.status === 'cancelled' && (!isDraft || inSeries)
      ? ({ status: 'cancelled', updatedAt: at } as const)
      : !isDraft && ({ status: 'published', revision: 1, updatedAt: at } as const)
  const publishedAt = isDraft || event.notesHeld || date > localDateOf(now, timeZone) ? null : at
  return {
    event: { ...row, ...placeAndLinkOf(event), id, uid: calendarUidOf({ id }), ...inSeries, ...state },
    notes: notes ? { eventId: id, text: unwrapOrAbort(event, renderMarkdown(notes)), publishedAt } : null,
  }
}
