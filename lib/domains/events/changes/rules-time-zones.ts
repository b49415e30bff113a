import { formatTime, formatTimeInput } from '#lib/time/date-format'
import { localDateOf } from '#lib/time/dates'
import type { HourCycle } from '#lib/time/local-format'
import { cityOfTimeZone, currentZoneName } from '#lib/time/zone-cities'
import { t } from '#lib/translation/t'

export type ZoneCount = { timeZone: string; guests: number }

/** The maximum number of time zones that `describeStartForGuests` lists by name. */
const maxZones = 5

const isNight = (time: string) => time >= '22:00' || time < '07:00'

const countGuests = (zones: readonly ZoneCount[]) => zones.reduce((sum, { guests }) => sum + guests, 0)
/** Merges the counts of time zones that browsers report under an old and a new name. Sorts by most guests first. */
function mergeCountsOfRenamedZones(zones: readonly ZoneCount[]): ZoneCount[] {
  const counts = new Map<string, number>()
  for (const { timeZone, guests } of zones) {
    const name = currentZoneName(timeZone)
    counts.set(name, (counts.get(name) ?? 0) + guests)
  }
  return [...counts]
    .map(([timeZone, guests]) => ({ timeZone, guests }))
    .sort((a, b) => b.guests - a.guests || (a.timeZone < b.timeZone ? -1 : 1))
}

type LocalStart = { time: string; city: string; count: number }

function firstZoneText({ time, city, count }: LocalStart, day: string, eventDay: string): string {
  if (day === eventDay)
    return t('{time} in {city} for {count, plural, one {# guest} other {# guests}}', { time, city, count })
  return day > eventDay
    ? t('The next day {time} in {city} for {count, plural, one {# guest} other {# guests}}', { time, city, count })
    : t('The day before {time} in {city} for {count, plural, one {# guest} other {# guests}}', { time, city, count })
}

function laterZoneText({ time, city, count }: LocalStart, day: string, eventDay: string): string {
  if (day === eventDay) return t('{time} in {city} for {count, number}', { time, city, count })
  return day > eventDay
    ? t('the next day {time} in {city} for {count, number}', { time, city, count })
    : t('the day before {time} in {city} for {count, number}', { time, city, count })
}

/**
 * Describes a start time in the guests' zones: "9:00 PM in Berlin for 12 guests, the next day 4:00 AM in Tokyo for 2."
 * A second sentence counts the guests for whom that is at night. Null if it is daytime and every guest's local time
 * equals the event's.
 */
export function describeStartForGuests(
  start: { startsAt: Date; timeZone: string },
  zones: readonly ZoneCount[],
  hourCycle: HourCycle,
): string[] | null {
  const { startsAt, timeZone: eventZone } = start
  const eventDay = localDateOf(startsAt, eventZone)
  const known = mergeCountsOfRenamedZones(zones)
  const clock = (zone: string) => `${localDateOf(startsAt, zone)} ${formatTimeInput(startsAt, zone)}`
  const atNight = countGuests(known.filter(({ timeZone }) => isNight(formatTimeInput(startsAt, timeZone))))
  if (atNight === 0 && known.every(({ timeZone }) => clock(timeZone) === clock(eventZone))) return null
  const named = known.slice(0, maxZones).map(({ timeZone, guests }, index) => {
    const day = localDateOf(startsAt, timeZone)
    const local = { time: formatTime(startsAt, timeZone, hourCycle), city: cityOfTimeZone(timeZone), count: guests }
    return (index === 0 ? firstZoneText : laterZoneText)(local, day, eventDay)
  })
  const rest = countGuests(known.slice(maxZones))
  const more = rest === 0 ? [] : [t('and other time zones for {count, number}', { count: rest })]
  const sentence = `${[...named, ...more].join(', ')}.`
  const night =
    atNight === 0 ? [] : [t('That’s at night for {count, plural, one {# guest} other {# guests}}.', { count: atNight })]
  return [sentence, ...night]
}

/** Start times as ISO strings, and one description in the guests' time zones that fits them all. */
export type LocalStartSummary = { startsAt: string[]; forGuests: string }

/** Describes several start times in the guests' time zones. Events with the same description share an entry. */
export function describeStartsForGuests(
  events: readonly { startsAt: Date; timeZone: string; zones: readonly ZoneCount[] }[],
  hourCycle: HourCycle,
): LocalStartSummary[] {
  const descriptions = events.flatMap((event) => {
    const lines = describeStartForGuests(event, event.zones, hourCycle)
    return lines ? [{ startsAt: event.startsAt.toISOString(), forGuests: lines.join(' ') }] : []
  })
  return [...Map.groupBy(descriptions, ({ forGuests }) => forGuests)].map(([forGuests, same]) => ({
    startsAt: same.map(({ startsAt }) => startsAt),
    forGuests,
  }))
}
