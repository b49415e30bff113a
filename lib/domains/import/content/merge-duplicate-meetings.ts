import { formatLongDate } from '#domains/import/find-dates-and-times'
import type { PlannedEvent } from '#domains/import/planned-item-types'

const documentWords =
  /(?<!\p{L})(?:(?:meeting )?(?:agenda|minutes|notes)|recap|tagesordnung|protokoll)(?: (?:of|for|from))?(?!\p{L})/giu

/** An event's title, normalized and without words like "Agenda" or "Minutes". Empty if the title was generated. */
const comparableTitleOf = ({ title, keyTitle = title, hasPlaceholderTitle }: PlannedEvent) =>
  (hasPlaceholderTitle ? '' : keyTitle)
    .replace(documentWords, '')
    .replace(/[^\p{L}\p{N}]/gu, '')
    .toLowerCase()

const isNamedAfterDayOrNumber = ({ title, date, fromRow }: PlannedEvent) =>
  title.includes(formatLongDate(date)) || (fromRow === true && / #\d+$/.test(title))

/** A row and a text with different titles are two meetings, unless one has notes or no title of its own. */
function mayBeRowAndItsText(one: PlannedEvent, other: PlannedEvent): boolean {
  const fitsAnyTitle = (event: PlannedEvent) =>
    Boolean(event.notes) || !comparableTitleOf(event) || isNamedAfterDayOrNumber(event)
  const nameOf = ({ title }: PlannedEvent) => title.replace(/^#\d+: /, '').toLowerCase()

  return nameOf(one) === nameOf(other) || fitsAnyTitle(one) || fitsAnyTitle(other)
}

/** Whether two files of one day can be about the same meeting, such as its agenda and its minutes. */
function mayBeSameMeeting(one: PlannedEvent, other: PlannedEvent): boolean {
  const [a, b] = [comparableTitleOf(one), comparableTitleOf(other)]
  const isPair = !one.notes !== !other.notes
  const sameTime = !one.startTime || !other.startTime || one.startTime === other.startTime
  if (one.fromRow !== other.fromRow) return sameTime && (a === b || mayBeRowAndItsText(one, other))

  return sameTime && ((a === b && (a !== '' || isPair)) || (isPair && (a === '' || b === '')))
}

/** On a day with more events than this, the import doesn't look for files about the same meeting. */
const maxEventsPerDay = 20

/** Gives events about the same meeting the same key, so that they are merged. Ambiguous matches keep their own key. */
export function unifyKeysOfSameMeetings(events: readonly PlannedEvent[]): void {
  // Rows come last, so that a text has the same key with and without the list that names it.
  const texts = events
    .filter(({ fromCalendar }) => !fromCalendar)
    .sort((a, b) => Number(!b.fromRow) - Number(!a.fromRow))
  for (const ofDay of Map.groupBy(texts, ({ date }) => date).values()) {
    if (ofDay.length > maxEventsPerDay) continue
    for (const [at, event] of ofDay.entries()) {
      const same = ofDay.filter((other) => mayBeSameMeeting(event, other) || other === event)
      const first = same.find((other) => ofDay.indexOf(other) < at)
      const isClear = (some: PlannedEvent) =>
        ofDay.every((other) => same.includes(other) || !mayBeSameMeeting(some, other))
      if (first && isClear(first) && same.every((other) => other === first || mayBeSameMeeting(first, other)))
        event.key = first.key
    }
  }
}

const joinTexts = (one = '', other = '') =>
  one.length > 100_000 || one.includes(other) ? one : `${one}\n\n${other}`.trim()

/** Merges a duplicate's title, time, texts, place, status and links into `first`. */
export function mergeDuplicateEvent(first: PlannedEvent, again: PlannedEvent): void {
  const { title, keyTitle, hasPlaceholderTitle, startTime, endTime, timeZone } = again
  if (!comparableTitleOf(first) || (comparableTitleOf(again) && title.length < first.title.length))
    Object.assign(first, { title, keyTitle, hasPlaceholderTitle })
  if (!first.startTime && startTime) Object.assign(first, { startTime, endTime, timeZone })
  first.notes = joinTexts(first.notes, again.notes) || undefined
  first.summary = joinTexts(first.summary, again.summary)
  first.place ??= again.place
  first.mode ??= again.mode
  first.joinUrl ??= again.joinUrl
  first.joinDetails ||= again.joinDetails
  // A draft stays a draft, so that merging with a public agenda doesn't publish private minutes.
  first.status = again.status === 'draft' ? 'draft' : (first.status ?? again.status)
  const known = new Set(first.links.map(({ url }) => url))
  first.links = [...first.links, ...again.links.filter(({ url }) => !known.has(url))]
}
