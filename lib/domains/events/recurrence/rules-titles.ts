import {
  editionNumberOf,
  numbersWithSamePrefix,
  splitTitleAtNumber,
  titleWithNumber,
} from '#domains/events/rules-title-numbers'

/** The series' `title`, but with the number from the event's `own` title. `titles` are those of other events. */
export function numberedEventTitleOf(title: string, own: string, titles: readonly string[]): string {
  const [counted, number] = [editionNumberOf(title, titles), splitTitleAtNumber(own)?.number]
  return counted && number ? `${counted.before}${number}${counted.after}` : title
}

/** The name of a series: the title of its events without the number. */
export function seriesName(title: string): string {
  const counted = editionNumberOf(title, [])
  if (!counted) return title
  return `${counted.before.trimEnd().replace(/#$/, '').trimEnd()}${counted.after}`.trim() || title
}

/** `title` is null for a new event. A `fixed` event keeps its title, because it has begun or its title was edited. */
export type EventToNumber = { title: string | null; fixed: boolean }

/**
 * Returns the events' titles, numbered in ascending order. Numbers that already ascend stay, even with gaps. `events`
 * must be in date order. `others` are the titles of events outside the series, whose numbers are taken.
 */
export function numberTitlesInOrder(
  title: string,
  events: readonly EventToNumber[],
  others: readonly string[],
): string[] {
  const titlesOf = (some: readonly EventToNumber[]) => some.flatMap((event) => event.title ?? [])
  const counted = editionNumberOf(title, [...others, ...titlesOf(events)])
  if (!counted) return events.map((event) => event.title ?? title)
  const taken = new Set(numbersWithSamePrefix(counted, [...others, ...titlesOf(events.filter(({ fixed }) => fixed))]))
  const numbers = titlesOf(events.filter(({ fixed }) => !fixed))
    .map((one) => Number(splitTitleAtNumber(one)?.number ?? 0))
    .sort((a, b) => a - b)
  let last: number | undefined
  return events.map((event) => {
    if (event.title !== null && event.fixed) {
      last = numbersWithSamePrefix(counted, [event.title]).find((number) => number > (last ?? -1)) ?? last
      return event.title
    }
    const own = event.title === null ? undefined : numbers.shift()
    let next = last === undefined ? (own ?? Number(counted.number)) : Math.max(own ?? 0, last + 1)
    while (taken.has(next)) next++
    last = next
    return titleWithNumber(counted, next)
  })
}
