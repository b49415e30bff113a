import type { PlannedEvent } from '../model.ts'

const aboutText =
  /(?<!\p{L})(?:(?:meeting )?(?:agenda|minutes|notes)|recap|tagesordnung|protokoll)(?: (?:of|for|from))?(?!\p{L})/giu
const madeUp = /^Meetup (?:on|in) \p{L}+ (?:\d+, )?\d{4}$/u

/** What a title says of the meeting, without "Agenda" or "Minutes". Empty if we made it up. */
const subjectOf = ({ title }: PlannedEvent) =>
  title
    .replace(madeUp, '')
    .replace(aboutText, '')
    .replace(/[^\p{L}\p{N}]/gu, '')
    .toLowerCase()

/** Whether two texts of one day can be about one meeting, as its agenda and its minutes are. */
function agree(one: PlannedEvent, other: PlannedEvent): boolean {
  const [a, b] = [subjectOf(one), subjectOf(other)]
  const isPair = !one.notes !== !other.notes
  const sameTime = !one.startTime || !other.startTime || one.startTime === other.startTime
  return sameTime && ((a === b && (a !== '' || isPair)) || (isPair && (a === '' || b === '')))
}

/** So many texts of one day are compared with each other. */
const mostOfDay = 20

/** Gives one key to the texts about one meeting. A text that fits several meetings stays by itself. */
export function matchMeetings(events: readonly PlannedEvent[]): void {
  const texts = events.filter(({ fromCalendar }) => !fromCalendar)
  for (const ofDay of Map.groupBy(texts, ({ date }) => date).values()) {
    if (ofDay.length > mostOfDay) continue
    for (const [at, event] of ofDay.entries()) {
      const same = ofDay.filter((other) => agree(event, other) || other === event)
      const first = same.find((other) => ofDay.indexOf(other) < at)
      const isClear = (some: PlannedEvent) => ofDay.every((other) => same.includes(other) || !agree(some, other))
      if (first && isClear(first) && same.every((other) => other === first || agree(first, other)))
        event.key = first.key
    }
  }
}

/** Adds to an event what another text says about it, besides its description and its notes. */
export function joinFacts(first: PlannedEvent, again: PlannedEvent): void {
  if (!subjectOf(first) || (subjectOf(again) && again.title.length < first.title.length)) first.title = again.title
  if (!first.startTime && again.startTime)
    Object.assign(first, { startTime: again.startTime, endTime: again.endTime, timeZone: again.timeZone })
  first.place ??= again.place
  first.mode ??= again.mode
  first.joinUrl ??= again.joinUrl
  first.joinDetails ||= again.joinDetails
  // Private minutes must not become public through their agenda.
  first.status = again.status === 'draft' ? 'draft' : (first.status ?? again.status)
  const known = new Set(first.links.map(({ url }) => url))
  first.links = [...first.links, ...again.links.filter(({ url }) => !known.has(url))]
}
