import { languages, siteLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { dayMs, minuteMs } from './lengths.ts'
import { localTimeAt } from './zone-rules.ts'

// The current names of zones that browsers and Node still list under a former name.
const formerZones: Readonly<Record<string, string>> = {
  'Africa/Asmera': 'Africa/Asmara',
  'America/Buenos_Aires': 'America/Argentina/Buenos_Aires',
  'America/Catamarca': 'America/Argentina/Catamarca',
  'America/Coral_Harbour': 'America/Atikokan',
  'America/Cordoba': 'America/Argentina/Cordoba',
  'America/Godthab': 'America/Nuuk',
  'America/Indianapolis': 'America/Indiana/Indianapolis',
  'America/Jujuy': 'America/Argentina/Jujuy',
  'America/Louisville': 'America/Kentucky/Louisville',
  'America/Mendoza': 'America/Argentina/Mendoza',
  'Asia/Ashkhabad': 'Asia/Ashgabat',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Dacca': 'Asia/Dhaka',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Macao': 'Asia/Macau',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Asia/Thimbu': 'Asia/Thimphu',
  'Asia/Ujung_Pandang': 'Asia/Makassar',
  'Asia/Ulan_Bator': 'Asia/Ulaanbaatar',
  'Atlantic/Faeroe': 'Atlantic/Faroe',
  'Europe/Kiev': 'Europe/Kyiv',
  'Pacific/Enderbury': 'Pacific/Kanton',
  'Pacific/Ponape': 'Pacific/Pohnpei',
  'Pacific/Truk': 'Pacific/Chuuk',
}

/** Today's name of a time zone: "Europe/Kyiv" for "Europe/Kiev". */
export function currentZoneName(timeZone: string): string {
  return formerZones[timeZone] ?? timeZone
}

const formatters = new Map<string, Intl.DateTimeFormat>()

function cachedDateFormatter(
  timeZone: string,
  options: Intl.DateTimeFormatOptions,
  language = siteLanguage(),
): Intl.DateTimeFormat {
  const key = `${language} ${timeZone} ${JSON.stringify(options)}`
  let known = formatters.get(key)
  if (!known) {
    known = new Intl.DateTimeFormat(language, { ...options, timeZone })
    formatters.set(key, known)
  }
  return known
}

/** Formats a day with our own commas. Those of Node and browsers differ outside the US, which would break hydration. */
function formatWithFixedCommas(at: Date, timeZone: string, options: Intl.DateTimeFormatOptions): string {
  const format = cachedDateFormatter('UTC', options)
  if (siteLanguage() === 'en-US') return format.format(localTimeAt(at, timeZone))
  const { afterWeekday } = languages[siteLanguage()]
  return format
    .formatToParts(localTimeAt(at, timeZone))
    .map(({ value }, index, parts) => (parts[index - 1]?.type === 'weekday' ? afterWeekday : value.replace(',', '')))
    .join('')
}

/** Formats a date as "December 10, 2026". This file's examples are those of American English. */
export function formatDate(at: Date, timeZone: string): string {
  return formatWithFixedCommas(at, timeZone, { month: 'long', day: 'numeric', year: 'numeric' })
}

/** `h12` is "6:00 PM", `h23` is "18:00". */
export type HourCycle = 'h12' | 'h23'

/** Formats a date as "Thursday, December 10, 2026". */
export function formatDay(at: Date, timeZone: string): string {
  return formatWithFixedCommas(at, timeZone, { weekday: 'long', month: 'long', day: 'numeric', year: 'numeric' })
}

/** Formats a date as "Thursday, December 10". Upcoming events need no year. */
export function formatUpcomingDay(at: Date, timeZone: string): string {
  return formatWithFixedCommas(at, timeZone, { weekday: 'long', month: 'long', day: 'numeric' })
}

const farAheadMs = 300 * dayMs

/** Whether a date is over 300 days ahead. It is then shown with its year, so that no one takes it for a nearer date. */
export function isFarAhead(at: Date, now: Date): boolean {
  return at.getTime() - now.getTime() > farAheadMs
}

export function formatDayWithYearIfFar(at: Date, timeZone: string, now: Date): string {
  return (isFarAhead(at, now) ? formatDay : formatUpcomingDay)(at, timeZone)
}

/** The month and day for a date tile, such as "Dec" and "10". */
export function dateTileOf(at: Date, timeZone: string): { month: string; day: string } {
  const parts = cachedDateFormatter('UTC', { month: 'short', day: 'numeric' }).formatToParts(localTimeAt(at, timeZone))
  const part = (wanted: string) => parts.find(({ type }) => type === wanted)?.value ?? ''
  return { month: part('month'), day: part('day') }
}

/** Formats a date as "December 10". */
export function formatMonthAndDay(at: Date, timeZone: string): string {
  return cachedDateFormatter('UTC', { month: 'long', day: 'numeric' }).format(localTimeAt(at, timeZone))
}

/** Formats a date as "December 10", with its year unless that is the year of `besideDay` (YYYY-MM-DD). */
export function formatDayBeside(day: string, besideDay: string): string {
  const isSameYear = day.slice(0, 4) === besideDay.slice(0, 4)
  return (isSameYear ? formatMonthAndDay : formatDate)(new Date(`${day}T12:00:00Z`), 'UTC')
}

/** Formats a date as "Dec 10". */
export function formatShortMonthAndDay(at: Date, timeZone: string): string {
  return cachedDateFormatter('UTC', { month: 'short', day: 'numeric' }).format(localTimeAt(at, timeZone))
}

/** Formats a date as "April 2026". */
export function formatMonth(at: Date, timeZone: string): string {
  return cachedDateFormatter('UTC', { month: 'long', year: 'numeric' }).format(localTimeAt(at, timeZone))
}

const timeFormatOptions = (hourCycle: HourCycle) =>
  ({ hour: hourCycle === 'h23' ? '2-digit' : 'numeric', minute: '2-digit', hourCycle }) as const

// Makes the spaces in a formatted time the same in every JavaScript engine, so that server and browser agree. The space
// before AM or PM becomes a no-break space.
function normalizeSpaces(text: string): string {
  return text
    .replace('–', ' – ')
    .replace(/\s+/g, ' ')
    .replace(/ (?=[AP]\.? ?M)/gi, '\u00a0')
}

/** Formats a time as "6:00 PM" (with a no-break space) or "18:00". */
export function formatTime(at: Date, timeZone: string, hourCycle: HourCycle): string {
  return normalizeSpaces(cachedDateFormatter('UTC', timeFormatOptions(hourCycle)).format(localTimeAt(at, timeZone)))
}

/** Formats a time as "18:00", as `<input type="time">` and the API take it. */
export function formatTimeInput(at: Date, timeZone: string): string {
  return cachedDateFormatter('UTC', { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }, 'en-US').format(
    localTimeAt(at, timeZone),
  )
}

/** Formats an instant for tables: "Thu, Dec 10, 2026, 6:00 PM". Omits the time if `hourCycle` is null. */
export function formatTimestamp(at: Date, timeZone: string, hourCycle: HourCycle | null): string {
  const day = formatWithFixedCommas(at, timeZone, { weekday: 'short', month: 'short', day: 'numeric', year: 'numeric' })
  return hourCycle ? `${day}, ${formatTime(at, timeZone, hourCycle)}` : day
}

/** Formats a range as "6:00 – 7:00 PM". The end's day appears only if it differs. */
export function formatTimeRange(
  startsAt: Date,
  endsAt: Date,
  timeZone: string,
  hourCycle: HourCycle,
  dayOf: typeof formatDay,
): string {
  const last = dayOf(endsAt, timeZone)
  if (dayOf(startsAt, timeZone) === last)
    return normalizeSpaces(
      cachedDateFormatter('UTC', timeFormatOptions(hourCycle)).formatRange(
        localTimeAt(startsAt, timeZone),
        localTimeAt(endsAt, timeZone),
      ),
    )
  return `${formatTime(startsAt, timeZone, hourCycle)} – ${last}, ${formatTime(endsAt, timeZone, hourCycle)}`
}

/** Formats a range as "Thursday, December 10, 6:00 – 7:00 PM". */
export function formatDateTimeRange(
  startsAt: Date,
  endsAt: Date,
  timeZone: string,
  hourCycle: HourCycle,
  dayOf = formatUpcomingDay,
): string {
  return `${dayOf(startsAt, timeZone)}, ${formatTimeRange(startsAt, endsAt, timeZone, hourCycle, dayOf)}`
}

/** Formats an event's time as "Thursday, December 10, 6:00 – 7:00 PM PT", or only its day if it has no time. */
export function formatEventTime(
  event: { startsAt: Date; endsAt: Date; timeZone: string; hasTime: boolean; mode?: string | undefined },
  hourCycle: HourCycle,
  withYear = false,
): string {
  const { startsAt, endsAt, timeZone, hasTime } = event
  const dayOf = withYear ? formatDay : formatUpcomingDay
  if (!hasTime) return dayOf(startsAt, timeZone)
  return withZoneName(formatDateTimeRange(startsAt, endsAt, timeZone, hourCycle, dayOf), event)
}

/** Adds the zone to an event's time, unless everyone meets in person: "(Berlin)" would then read as the place. */
export function withZoneName(
  time: string,
  { timeZone, mode }: { timeZone: string; mode?: string | undefined },
): string {
  return mode === 'in-person' ? time : `${time} ${shortZoneName(timeZone)}`
}

/** Whether clocks in two time zones show the same day and time. */
export function zonesShowSameTime(at: Date, timeZone: string, other: string): boolean {
  return formatTimestamp(at, timeZone, 'h23') === formatTimestamp(at, other, 'h23')
}

/**
 * Formats an event's time for a viewer in another zone: "Your time: Friday, December 11, 3:00 – 4:00 AM (Berlin)". Null
 * if both zones show the same time. `start` and `end` are ISO strings.
 */
export function formatViewerTime(
  start: string,
  end: string,
  eventZone: string,
  readerZone: string,
  hourCycle: HourCycle,
): string | null {
  const startsAt = new Date(start)
  if (zonesShowSameTime(startsAt, eventZone, readerZone)) return null
  return t('Your time: {time} ({city})', {
    time: formatDateTimeRange(startsAt, new Date(end), readerZone, hourCycle),
    city: cityOfTimeZone(readerZone),
  })
}

// Zone names are looked up for this fixed date, since a name depends on whether the zone had summer time that year.
const referenceDate = new Date('2026-01-01T00:00:00Z')

/** A zone's generic name, such as "Pacific Time". Zones without one, such as UTC, get their standard name. */
export function zoneName(timeZone: string): string {
  const generic = formatZoneName(timeZone, 'longGeneric')
  return /^(?:GMT|UTC)/.test(generic) ? formatZoneName(timeZone, 'long') : generic
}

/** A short zone name to put after a time, such as "PT". Without a common abbreviation it is the city: "(Kolkata)". */
export function shortZoneName(timeZone: string): string {
  const generic = formatZoneName(timeZone, 'shortGeneric', 'en-US')
  if (generic === 'GMT+0') return 'UTC'
  // Outside the US, people read CET or EET as winter time.
  const isAbbreviated = siteLanguage() === 'en-US' && /^[A-Z]+$/.test(generic)
  return isAbbreviated || timeZone.startsWith('Etc/') ? generic : `(${cityOfTimeZone(timeZone)})`
}

/** The city in a zone's current name: "Berlin" for "Europe/Berlin", "Kyiv" for "Europe/Kiev". "UTC" stays "UTC". */
export function cityOfTimeZone(timeZone: string): string {
  return currentZoneName(timeZone).split('/').at(-1)?.replaceAll('_', ' ') ?? timeZone
}

function formatZoneName(
  timeZone: string,
  timeZoneName: 'longGeneric' | 'shortGeneric' | 'long',
  language = siteLanguage(),
): string {
  const part = cachedDateFormatter(timeZone, { timeZoneName }, language).formatToParts(referenceDate)
  return part.find(({ type }) => type === 'timeZoneName')?.value ?? timeZone
}

/** The minutes that a topic took, wherever they are shown. 0 stands for less than a minute. */
export function wholeMinutesOf(ms: number): number {
  return Math.round(ms / minuteMs)
}
