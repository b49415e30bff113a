import type { EventMode } from '#lib/events/schema'
import { formatShortPlace } from '#lib/events/view'
import { t } from '#lib/translation/t'

/** A place up to its first comma. A house number stays with its street, as in "Av. Paulista, 1578 - Bela Vista". */
const venueNameOf = (place: string): string => place.split(/, (?!\d{1,5}[a-z]?(?:[-/]\d+)?(?:$|,| [-–] ))/i)[0] ?? place

/** The short name of an event's place, for cards: "Café Central" for "Café Central, 100 Pine St". */
export function placeName({ mode, place }: { mode: EventMode; place: string | null }): string {
  return formatShortPlace({ mode, place: place && venueNameOf(place) })
}

export function splitPlaceLabel(label: string, place: string | null): [name: string, separator: string, rest: string] {
  const name = place === null ? t('Online') : venueNameOf(place)
  const [, separator, rest] = (label.startsWith(name) && /^([,.] )(.+)$/s.exec(label.slice(name.length))) || []
  return separator && rest ? [name, separator, rest] : [label, '', '']
}
