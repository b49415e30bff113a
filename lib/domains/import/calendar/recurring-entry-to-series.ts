import type ical from 'ical.js'
import { addDays } from '#domains/events/recurrence/rules-event-dates'
import { formatLongDate } from '#domains/import/find-dates-and-times'
import type { Item, PlannedEvent, PlannedSeries, ReaderContext } from '#domains/import/planned-item-types'
import { seriesEventsAhead } from '#domains/import/view'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { localDateOf } from '#lib/time/dates'
import { t } from '#lib/translation/t'
import { type CalendarEntry, makeEventBuilder, propertyText } from './entry-to-event.ts'
import { expandRecurrence, findSeriesPattern } from './recurrence.ts'
import { type CalendarTime, type CalendarZones, calendarTimesOf } from './times.ts'

/**
 * One date of a recurring event. `planned` is the event as the recurrence rule gives it. `actual` includes any changes
 * that the calendar makes to this one date, and is null if the calendar excludes the date.
 */
type Occurrence = { planned: PlannedEvent; actual: PlannedEvent | null }

/**
 * Reads a recurring entry as events, up to a year ahead. If its upcoming dates fit a series pattern, it also becomes a
 * series, which creates the later dates.
 * @param changes - the entries that replace single dates
 */
export async function readRecurringEntry(
  main: CalendarEntry,
  changes: CalendarEntry[],
  key: string,
  zones: CalendarZones,
  reading: ReaderContext,
): Promise<Item[]> {
  const { event, line, start } = main
  const title = propertyText(event, 'summary')
  const today = localDateOf(reading.now, zones.displayZoneOf(start))
  const rule = event.getFirstPropertyValue('rrule') as ical.Recur | null
  const until = rule?.until?.toString()
  const horizon = addDays(start.date.localeCompare(today) > 0 ? start.date : today, 366)
  const endsSooner = until !== undefined && until < horizon
  const dates = rule
    ? await expandRecurrence(rule, start.date, endsSooner ? addDays(until.slice(0, 10), 1) : horizon, title)
    : { days: [start.date], goesOn: false }
  if (typeof dates === 'string') {
    reading.warn(line, dates)
    return []
  }
  const goesOn = dates.goesOn && !endsSooner
  const isBeforeRuleEnd = (moment: CalendarTime) =>
    !until ||
    (until.endsWith('Z') && moment.time ? zones.instantOf(moment, line) <= Date.parse(until) : moment.date <= until)
  if (!isBeforeRuleEnd(start))
    reading.warn(line, t('“{title}” stops repeating before it starts. We kept its first date.', { title }))
  const starts = [
    ...dates.days.map((date) => ({ ...start, date })).filter((moment, at) => at === 0 || isBeforeRuleEnd(moment)),
    ...calendarTimesOf(event, 'rdate'),
  ]

  // A calendar may name an occurrence in any time zone, so identify it by its instant, or by its day if it has no time.
  const idOf = (moment: CalendarTime) => (moment.time && start.time ? zones.instantOf(moment, line) : moment.date)
  const excluded = new Set(calendarTimesOf(event, 'exdate').map(idOf))
  const changed = new Map(
    changes.map((change) => [idOf(calendarTimesOf(change.event, 'recurrence-id')[0] ?? change.start), change]),
  )
  const eventAt = makeEventBuilder(main, zones, reading)
  const occurrences: Occurrence[] = []
  for (const moment of starts) {
    await yieldIfBusy()
    const [id, planned] = [idOf(moment), eventAt(moment, `${key}:${moment.date}`)]
    const change = changed.get(id) ?? changed.get(moment.date)
    changed.delete(id)
    changed.delete(moment.date)
    const isExcluded = excluded.has(id) || excluded.has(moment.date)
    const replacement = change && makeEventBuilder(change, zones, reading)(change.start, planned.key)
    occurrences.push({ planned, actual: replacement ?? (isExcluded ? null : planned) })
  }
  const unmatchedChanges = [...changed.values()].map((change) =>
    makeEventBuilder(change, zones, reading)(change.start, `${key}:${change.start.date}`),
  )

  const upcoming = occurrences.filter(({ planned }) => planned.date > today)
  const lastDay = goesOn ? until?.slice(0, 10) : upcoming.at(-1)?.planned.date
  const series = seriesOf(upcoming, key, lastDay ?? null)
  if (!series) {
    const date = formatLongDate(horizon)
    if (goesOn)
      reading.warn(line, t('A series can’t repeat like “{title}”, so we made events up to {date}.', { title, date }))
    return [...occurrences.flatMap(({ actual }) => actual ?? []), ...unmatchedChanges]
  }
  const later = new Set(upcoming.filter(({ planned, actual }) => actual === planned).slice(seriesEventsAhead))
  const events = occurrences
    .filter((slot) => !later.has(slot))
    .flatMap(({ planned, actual }) => (actual ? { ...actual, series: { key: series.key, date: planned.date } } : []))
  return [series, ...events, ...unmatchedChanges]
}

function seriesOf(upcoming: readonly Occurrence[], key: string, until: string | null): PlannedSeries | null {
  if (!upcoming[0]) return null
  const {
    links: _links,
    convertedFrom: _written,
    date: from,
    startTime,
    endTime,
    status,
    ...same
  } = upcoming[0].planned
  const keepsTime = upcoming.every(({ planned }) => planned.startTime === startTime)
  const days = upcoming.map(({ planned }) => planned.date)
  const pattern = keepsTime && !status ? findSeriesPattern(days, until) : null
  if (!pattern || !startTime || !endTime) return null
  const skipped = upcoming.filter(({ actual }) => !actual).map(({ planned }) => planned.date)
  return { ...same, kind: 'series', key: `series:${key}`, pattern, from, startTime, endTime, skipped }
}
