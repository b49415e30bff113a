import { dayOf } from '../../dates.ts'
import type { Tx } from '../../db/client.ts'
import { freeSlug } from '../../events/commands-slugs.ts'
import { mergeSettings, toRow } from '../../events/rules-row.ts'
import { ruleOf } from '../../events/series/rules.ts'
import { createSeries, setSkipped } from '../../events/series/store.ts'
import { createEvent, publishEventRow } from '../../events/store.ts'
import { newId } from '../../ids.ts'
import { renderMarkdown } from '../../markdown/render.ts'
import { putNotes } from '../../notes/commands.ts'
import type { PlannedEvent, PlannedSeries, Verdict } from '../model.ts'
import { type KnownEvent, listEventsOn, markCancelled } from '../store.ts'
import { seriesAhead } from '../view.ts'
import { accepted, type Writing } from './writing.ts'

/** The event that each planned one is saved as. With `isThere`, that event exists or comes earlier, and only gets the notes. */
export type Places = Map<PlannedEvent, { id: string; isThere: boolean }>

/**
 * Recognizes the events that the site has, or that a calendar among the files has. Notes rarely have the calendar's title, so
 * they go to the only event of their day that is not canceled.
 */
export async function placeEvents(tx: Tx, verdicts: readonly Verdict<PlannedEvent>[]): Promise<Places> {
  const byDay = Map.groupBy(
    await listEventsOn(
      tx,
      verdicts.map(({ item }) => item.date),
    ),
    ({ date }) => date,
  )
  const places: Places = new Map()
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
      places.set(item, { id, isThere: false })
      added.push({ id, title, date, startTime, isCancelled: item.status === 'cancelled', hasNotes: false })
    } else if (item.notes && !same.hasNotes) {
      same.hasNotes = true
      places.set(item, { id: same.id, isThere: true })
      verdict.note = `Its notes go to “${same.title}”.`
    } else Object.assign(verdict, { outcome: 'known', note: `“${same.title}” is on this day.` })
  }
  calendar.forEach(place)
  for (const event of added) byDay.set(event.date, [...(byDay.get(event.date) ?? []), event])
  others.forEach(place)
  return places
}

/**
 * Creates a series, and returns its id. It invites no one.
 * @param leftOut - upcoming dates that were not imported, which it must not create either
 */
export async function writeSeries(
  { tx, draft }: Writing,
  series: PlannedSeries,
  leftOut: readonly string[],
): Promise<string> {
  const { title, summary, startTime, endTime, timeZone, from } = series
  const { mode = 'in-person', place = null, joinUrl = null, joinDetails } = series
  const { id } = await createSeries(tx, {
    ...{ id: newId(), title, summary, startTime, endTime, timeZone, mode, place, joinUrl, capacity: null },
    ...{ rule: ruleOf(series.pattern), firstDate: from, fromDate: from, ahead: seriesAhead, inviteDays: null },
    ...mergeSettings({ mode, joinDetails }),
    publishes: !draft && (mode === 'online' || place !== null),
  })
  await setSkipped(tx, id, [...series.skipped, ...leftOut])
  return id
}

/** Creates an event and its notes. */
export async function writeEvent(
  writing: Writing,
  event: PlannedEvent,
  place: { id: string; isThere: boolean },
  seriesId?: string,
): Promise<void> {
  const { tx, now } = writing
  const { id } = place
  const isDraft = writing.draft || event.status === 'draft'
  const { mode = 'in-person', date, timeZone, notes } = event
  const row = accepted(event, toRow({ ...event, mode }))
  // Dated back, so that feeds don't show old events and notes as news.
  const at = new Date(Math.min(row.endsAt.getTime(), now.getTime()))
  if (!place.isThere) {
    const inSeries = seriesId && event.series && { seriesId, seriesDate: event.series.date }
    if (!(await createEvent(tx, { ...row, id, slug: await freeSlug(tx, id, row), ...inSeries })))
      throw new Error('A free address was taken.')
    // In a series, a canceled date that was a draft would come back when it's published.
    if (event.status === 'cancelled' && (!isDraft || inSeries)) await markCancelled(tx, id, at)
    else if (!isDraft) await publishEventRow(tx, id, at)
  }
  if (!notes) return
  const publishedAt = isDraft || date > dayOf(now, timeZone) ? null : at
  await putNotes(tx, id, { text: accepted(event, renderMarkdown(notes)), publishedAt })
}
