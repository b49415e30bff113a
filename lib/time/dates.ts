import { rawTimeZones, timeZonesNames } from '@vvo/tzdb'
import { z } from 'zod'
import { languages, siteLanguage } from '#lib/language'
import { fold } from '#lib/text/unicode'
import { joinWithOr } from '#lib/text/wording'
import { t, tLater } from '#lib/translation/t'
import { currentZoneName, formatDay, formatTime } from './date-format.ts'
import { dayMs } from './lengths.ts'
import { zonePlaces } from './zone-places.ts'
import { localTimeAt, offsetMsAt, zoneAbbreviationAt } from './zone-rules.ts'

/** A local date and time in a zone. `time` is null if only the date was recorded. */
export type WallTime = { date: string; time: string | null; timeZone: string }

/** Whether this is an IANA time zone that Node and every browser support. */
export function isTimeZone(zone: string): boolean {
  try {
    new Intl.DateTimeFormat('en', { timeZone: zone })
    return /^[A-Za-z]+(?:[/_+-][\w/+-]+)?$/.test(zone)
  } catch {
    return false
  }
}

/** Whether a "YYYY-MM-DD" date exists, in the years 1900 to 2999. Others are typos, and PostgreSQL has no year 0. */
export function isValidDateString(date: string): boolean {
  // `Date` turns February 30 into a day in March, and `toJSON` is null for a 13th month.
  return /^(?:19|2\d)\d{2}-\d{2}-\d{2}$/.test(date) && new Date(date).toJSON()?.slice(0, 10) === date
}

/** The instants that a local time can mean. They differ only if a clock change skips or repeats it. */
function possibleInstantsOf({ date, time, timeZone }: WallTime): { earlier: Date; later: Date; isSkipped: boolean } {
  const local = Date.parse(`${date}T${time ?? '00:00'}Z`)
  const candidates = [local - dayMs, local + dayMs].map((near) => local - offsetMsAt(new Date(near), timeZone))
  const matching = candidates.filter((at) => +localTimeAt(new Date(at), timeZone) === local)

  const isSkipped = matching.length === 0
  const instants = isSkipped ? candidates : matching
  return { earlier: new Date(Math.min(...instants)), later: new Date(Math.max(...instants)), isSkipped }
}

/** Converts local time as calendars do (RFC 5545, 3.3.5): a skipped time moves forward, and a repeated one is the first. */
export function localTimeToNearestInstant(wall: WallTime): Date {
  const { earlier, later, isSkipped } = possibleInstantsOf(wall)
  return isSkipped ? later : earlier
}

/**
 * Converts local time to an instant. Returns `gap` for a time skipped by a clock change, so that the user can be told; a
 * time that occurs twice means the first. If midnight is skipped, returns the first instant of that day.
 */
export function localTimeToInstant(wall: WallTime): Date | 'gap' {
  const { earlier, later, isSkipped } = possibleInstantsOf(wall)
  if (!isSkipped) return earlier
  return wall.time === null ? later : 'gap'
}

/** The error if daylight saving skips or repeats this time, or else null. It names both times that could be meant. */
export function clockChangeError({ date, time, timeZone }: WallTime): string | null {
  if (time === null) return null
  const { earlier, later, isSkipped } = possibleInstantsOf({ date, time, timeZone })
  if (+earlier === +later) return null

  const { hourCycle } = languages[siteLanguage()]
  const asked = formatTime(new Date(`${date}T${time}Z`), 'UTC', hourCycle)
  const day = formatDay(new Date(date), 'UTC')
  if (!isSkipped)
    return t('{time} comes twice on {day}: as {time} {firstZone}, then as {time} {secondZone}. Choose another time.', {
      time: asked,
      day,
      firstZone: zoneAbbreviationAt(earlier, timeZone),
      secondZone: zoneAbbreviationAt(later, timeZone),
    })

  const values = {
    time: asked,
    day,
    earlier: formatTime(earlier, timeZone, hourCycle),
    later: formatTime(later, timeZone, hourCycle),
  }
  return localDateOf(earlier, timeZone) === date
    ? t('Clocks skip {time} on {day}. Choose {earlier} or {later}.', values)
    : t('Clocks skip {time} on {day}. Choose {earlier} the day before or {later}.', values)
}

/** The day after a date. Both are "YYYY-MM-DD". */
export function dayAfter(date: string): string {
  return localDateOf(new Date(Date.parse(date) + dayMs), 'UTC')
}

/** The date ("YYYY-MM-DD") of an instant in a zone. */
export function localDateOf(at: Date, timeZone: string): string {
  return localTimeAt(at, timeZone).toISOString().slice(0, 10)
}

/** An ISO instant as the time in a zone, with its offset: 2027-01-14T18:00:00-08:00. */
export function formatWithOffset(instant: string, timeZone: string): string {
  const at = new Date(instant)
  const offsetMs = offsetMsAt(at, timeZone)
  const offset = new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)

  return `${localTimeAt(at, timeZone).toISOString().slice(0, 19)}${offsetMs < 0 ? '-' : '+'}${offset}`
}

/** A time zone in a form's list: its name, and other search terms, such as cities and old names. */
export type ZoneOption = { value: string; words: string; aliases?: string[] }

const normalizeName = (text: string) =>
  fold(text)
    .replace(/[_\s]+/g, ' ')
    .trim()
const cityPart = (name: string) => normalizeName(name.split('/').at(-1) ?? name)

const zoneGroupByName = new Map(rawTimeZones.flatMap((group) => group.group.map((name) => [name, group] as const)))

/** The zones with this abbreviation or common name: "EST", "EDT", "ET", "Eastern Time". */
function findZonesByCommonName(typed: string): typeof rawTimeZones {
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
    return { value, words: value === 'UTC' ? '' : timeZoneSearchTermsOf(value), ...(aliases && { aliases }) }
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

/** Finds the zone for a typed text: its current name, or cities to choose from if the text is ambiguous. */
export function parseTimeZoneInput(typed: string): { zone: string } | { cities: string[] } {
  if (typed.includes('/') && timeZonesNames.includes(typed)) return { zone: typed }
  const wanted = normalizeName(typed)
  if (['utc', 'etc/utc', 'uct', 'zulu', 'universal'].includes(wanted)) return { zone: 'UTC' }
  for (const [zone, places] of zonePlaces) if (places.some((place) => normalizeName(place) === wanted)) return { zone }
  // Abbreviations are tried before zone names. Someone who types "EST" means New York, but the IANA zone "EST" has no
  // daylight saving time.
  const [meant, ...others] = findZonesByCommonName(wanted)
  if (meant) return others.length === 0 ? { zone: meant.name } : { cities: suggestTimeZoneCities([meant, ...others]) }
  const named = [...timeZonesNames, ...zoneGroupByName.keys()].find((name) => normalizeName(name) === wanted)
  if (named)
    return { zone: named.includes('/') ? canonicalZoneName(named) : (zoneGroupByName.get(named)?.name ?? named) }
  const here = [...timeZonesNames, ...zoneGroupByName.keys()]
    .filter((name) => cityPart(name) === wanted)
    .map(canonicalZoneName)
  const near = rawTimeZones.filter(({ mainCities, countryName }) =>
    [...mainCities, countryName].some((at) => normalizeName(at) === wanted),
  )
  const found = [...new Set(here.length > 0 ? here : near.map(({ name }) => name))]
  if (found.length > 1) return { cities: suggestTimeZoneCities(near) }
  if (found[0]) return { zone: found[0] }
  return isTimeZone(typed.trim()) ? { zone: typed.trim() } : { cities: [] }
}

function canonicalZoneName(name: string): string {
  const today = currentZoneName(name)
  return timeZonesNames.includes(today) ? today : (zoneGroupByName.get(name)?.name ?? today)
}

/** Up to three cities to suggest. Zones with a legacy name like "PST8PDT" or "Japan" are best known, and come first. */
function suggestTimeZoneCities(groups: typeof rawTimeZones): string[] {
  const weight = ({ group }: (typeof groups)[number]) =>
    group.length + 10 * group.filter((name) => !name.includes('/')).length
  const sorted = groups.toSorted((one, other) => weight(other) - weight(one))
  return sorted.slice(0, 3).map(({ mainCities, name }) => mainCities[0] ?? cityPart(name))
}

/** The schema of a time zone field. Accepts a zone's name or a city, and returns the zone's current name. */
export const timeZone: z.ZodType<string, string> = z
  .string({ error: tLater('The time zone is missing.') })
  .trim()
  .min(1, { error: tLater('The time zone is missing.'), abort: true })
  .transform((typed, context) => {
    const read = parseTimeZoneInput(typed)
    if ('zone' in read) return read.zone
    const message =
      read.cities.length > 0
        ? t('“{typed}” isn’t a city. Choose one, like {cities}.', { typed, cities: joinWithOr(read.cities) })
        : t('We don’t know that time zone. Choose a large city near you.')
    context.addIssue({ code: 'custom', message })
    return z.NEVER
  })
