import type { Item, PlannedEvent, ReaderContext } from '#domains/import/planned-item-types'
import { t } from '#lib/translation/t'

const zonesOf = ({ convertedFrom, timeZone }: PlannedEvent) => `${convertedFrom?.zone} ${timeZone}`

/**
 * Events with one key form a group, which gets a warning if it has more start times here than in the file. The key is
 * the time in the file. But many programs write every single event in UTC, where two may share a time by chance, so
 * those all form one group.
 */
function comparisonKeyOf({ convertedFrom: from }: PlannedEvent): string | undefined {
  return from?.zone === 'UTC' && !from.repeats ? 'all' : from?.time
}

function haveMoreTimesThanInFile(events: readonly PlannedEvent[]): boolean {
  const imported = new Set(events.map(({ startTime }) => startTime))
  const written = new Set(events.map(({ convertedFrom }) => convertedFrom?.time))
  return imported.size > written.size
}

/**
 * Warns once for each pair of zones in which one start time of the file becomes several. Only the organizer knows which
 * zone was meant, so the times stay as converted.
 */
export function warnOfDifferingClocks(items: readonly Item[], reading: ReaderContext): void {
  const converted = items.filter((item) => item.kind === 'event').filter(({ convertedFrom }) => convertedFrom)

  for (const events of Map.groupBy(converted, zonesOf).values()) {
    const [first] = Map.groupBy(events, comparisonKeyOf).values().find(haveMoreTimesThanInFile) ?? []
    if (!first?.convertedFrom) continue

    const message = t(
      'This calendar uses “{fileZone}”, and we show it in {timeZone}. Their clocks don’t change together, so the start time differs between dates. If that’s wrong, give the events the time zone {timeZone} in your calendar and export it again, or edit them after the import.',
      { fileZone: first.convertedFrom.zone, timeZone: first.timeZone },
    )
    reading.warn(first.line, message)
  }
}
