import { rawTimeZones, timeZonesNames } from '@vvo/tzdb'
import { z } from 'zod'
import { fold } from '#lib/text/unicode'
import { joinWithOr } from '#lib/text/wording'
import { t, tLater } from '#lib/translation/t'
import { cityOfTimeZone, currentZoneName } from './zone-cities.ts'
import { zonePlaces } from './zone-places.ts'
import { haveSameClocks } from './zone-rules.ts'

/** Whether this is an IANA time zone that Node and every browser support. */
export function isTimeZone(zone: string): boolean {
  try {
    new Intl.DateTimeFormat('en', { timeZone: zone }).resolvedOptions()
    return /^[A-Za-z]+(?:[/_+-][\w/+-]+)?$/.test(zone)
  } catch {
    return false
  }
}

/** A time zone in a form's list: its name, and other search terms, such as cities and old names. */
export type ZoneOption = { value: string; label?: string; words: string; aliases?: string[] }

const normalizeName = (text: string) =>
  fold(text)
    .replace(/[_,\s]+/g, ' ')
    .trim()
const cityPart = (name: string) => normalizeName(name.split('/').at(-1) ?? name)

const zoneGroupByName = new Map(rawTimeZones.flatMap((group) => group.group.map((name) => [name, group] as const)))

/** The zones with this abbreviation or common name: "EST", "EDT", "ET", "Eastern Time". */
function findZonesByCommonName(typed: string): typeof rawTimeZones {
  // An offset names no place, though the list has "GMT+2" as the summer time of a station in Antarctica.
  if (/\d/.test(typed)) return []

  return rawTimeZones.filter(({ abbreviation, dstAbbreviation, alternativeName }) => {
    const allYear = abbreviation.replace(/ST$/, 'T')
    return [abbreviation, dstAbbreviation, allYear, alternativeName].some(
      (name) => name && normalizeName(name) === typed,
    )
  })
}

let cachedOptions: ZoneOption[] | undefined

/** The zones that a form offers, each under its current name, and UTC. */
export function zoneOptions(): ZoneOption[] {
  if (cachedOptions) return cachedOptions
  // Get all supported zones in one call. Testing each zone by creating a formatter would take seconds.
  const supported = new Set(Intl.supportedValuesOf('timeZone').map(currentZoneName))
  const zones = timeZonesNames.filter((name) => name.includes('/') && supported.has(name))
  cachedOptions = [...new Set(['UTC', ...zonePlaces.keys(), ...zones])].map((value) => {
    const aliases = zonePlaces.get(value)
    const label = value.split('/').with(-1, cityOfTimeZone(value)).join('/')
    const hasAccents = /\P{ASCII}/u.test(label)
    const words = value === 'UTC' ? '' : timeZoneSearchTermsOf(value)
    return { value, ...(hasAccents && { label }), words, ...(aliases && { aliases }) }
  })
  return cachedOptions
}

function timeZoneSearchTermsOf(zone: string): string {
  const group = zoneGroupByName.get(zone)
  if (!group) return ''
  const { name, alternativeName, countryName, abbreviation, dstAbbreviation, mainCities } = group
  const old = group.group
    .filter((other) => currentZoneName(other) === zone && other !== zone)
    .map((other) => other.split('/').at(-1)?.replaceAll('_', ' '))
  const cities = name === zone ? mainCities.filter((city) => normalizeName(city) !== cityPart(zone)) : []
  return [...cities, ...old, countryName, alternativeName, abbreviation, dstAbbreviation].filter(Boolean).join(', ')
}

type ParsedZone = { zone: string } | { cities: string[] }

/** Finds the zone for a typed text: its current name, or cities to choose from if the text is ambiguous. */
export function parseTimeZoneInput(typed: string): ParsedZone {
  const [zone, ...others] = findZones(typed)
  if (!zone) return { cities: [] }

  return others.length === 0 ? { zone } : { cities: bestKnownOf([zone, ...others]).map(unambiguousNameOf) }
}

const allZoneNames = [...new Set([...timeZonesNames, ...zoneGroupByName.keys()])]

/** The zones that a typed text can mean. */
function findZones(typed: string): string[] {
  if (typed.includes('/') && timeZonesNames.includes(typed)) return [typed]

  const wanted = normalizeName(typed)
  if (['utc', 'etc/utc', 'uct', 'zulu', 'universal'].includes(wanted)) return ['UTC']
  for (const [zone, places] of zonePlaces) if (places.some((place) => normalizeName(place) === wanted)) return [zone]

  // Abbreviations are tried before zone names. Someone who types "EST" means New York, but the IANA zone "EST" has no
  // daylight saving time.
  const byCommonName = findZonesByCommonName(wanted)
  if (byCommonName.length > 0) return byCommonName.map(({ name }) => name)

  const named = allZoneNames.find((name) => normalizeName(name) === wanted)
  if (named) return [named.includes('/') ? canonicalZoneName(named) : (zoneGroupByName.get(named)?.name ?? named)]

  const byPlace = findZonesByPlace(wanted.replace(/ time$/, ''))
  return byPlace.length > 0 ? byPlace : [typed.trim()].filter(isTimeZone)
}

/** The zones that are named after a city or country, and those with other clocks that have a place of that name. */
function findZonesByPlace(place: string): string[] {
  const namedAfter = allZoneNames.filter((name) => cityPart(name) === place).map(canonicalZoneName)
  const others = rawTimeZones
    .filter(({ mainCities, countryName }) => [...mainCities, countryName].some((at) => normalizeName(at) === place))
    .map(({ name }) => name)
    .filter((other) => !namedAfter.some((zone) => haveSameClocks(zone, other)))

  return [...new Set([...namedAfter, ...others])]
}

function canonicalZoneName(name: string): string {
  const today = currentZoneName(name)
  return timeZonesNames.includes(today) ? today : (zoneGroupByName.get(name)?.name ?? today)
}

/** Up to three zones to suggest. Those with a legacy name like "PST8PDT" or "Japan" are best known, and come first. */
function bestKnownOf(zones: readonly string[]): string[] {
  const weight = (zone: string) => {
    const names = zoneGroupOf(zone)?.group ?? []
    return names.length + 10 * names.filter((name) => !name.includes('/')).length
  }
  return zones.toSorted((one, other) => weight(other) - weight(one)).slice(0, 3)
}

const zoneGroupOf = (zone: string) => rawTimeZones.find(({ name }) => name === zone)

/** What to type for exactly this zone: a city if possible, or else the zone's full name. */
function unambiguousNameOf(zone: string): string {
  const cities = [zoneGroupOf(zone)?.mainCities[0], cityOfTimeZone(zone)]
  return cities.find((city) => city && findZones(city).join() === zone) ?? zone.replaceAll('_', ' ')
}

/** The schema of a time zone. Accepts a zone's name or a city, and returns the zone's current name. */
export const timeZone: z.ZodType<string, string> = z
  .string({ error: tLater('The time zone is missing.') })
  .trim()
  .min(1, { error: tLater('The time zone is missing.'), abort: true })
  .transform((typed, context) => {
    const read = parseTimeZoneInput(typed)
    if ('zone' in read) return read.zone

    const message =
      read.cities.length > 0
        ? t('“{typed}” can mean several time zones. Choose one, like {cities}.', {
            typed,
            cities: joinWithOr(read.cities),
          })
        : t('We don’t know that time zone. Choose a large city near you.')
    context.addIssue({ code: 'custom', message })
    return z.NEVER
  })
