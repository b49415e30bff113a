import { languages, siteLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { cityOfTimeZone } from './zone-cities.ts'

// Puts local times (see lib/time/local-time.ts) into words. It needs no zone rules, so client components can use it.

const formatters = new Map<string, Intl.DateTimeFormat>()

function cachedDateFormatter(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = `${siteLanguage()} ${JSON.stringify(options)}`
  let known = formatters.get(key)
  if (!known) {
    known = new Intl.DateTimeFormat(siteLanguage(), { ...options, timeZone: 'UTC' })
    formatters.set(key, known)
  }
  return known
}

/** Formats a day with our own commas. Those of Node and browsers differ outside the US, which would break hydration. */
function formatWithFixedCommas(local: Date, options: Intl.DateTimeFormatOptions): string {
  const format = cachedDateFormatter(options)
  if (siteLanguage() === 'en-US') return format.format(local)
  const { afterWeekday, firstOfMonth = '1' } = languages[siteLanguage()]
  return format
    .formatToParts(local)
    .map((part) => (part.type === 'day' && part.value === '1' ? { ...part, value: firstOfMonth } : part))
    .map(({ value }, index, parts) => (parts[index - 1]?.type === 'weekday' ? afterWeekday : value.replace(',', '')))
    .join('')
}

/** Formats a date as "December 10, 2026". This file's examples are those of American English. */
export function formatLocalDate(local: Date): string {
  return formatWithFixedCommas(local, { month: 'long', day: 'numeric', year: 'numeric' })
}

/** `h12` is "6:00 PM", `h23` is "18:00". */
export type HourCycle = 'h12' | 'h23'

/** Both versions of a text, since the server doesn't know which the reader's device prefers. */
export function inBothHourCycles(write: (hourCycle: HourCycle) => string): Record<HourCycle, string> {
  return { h12: write('h12'), h23: write('h23') }
}

/** Formats a date as "Thursday, December 10, 2026". */
export function formatLocalDay(local: Date): string {
  return formatWithFixedCommas(local, { weekday: 'long', month: 'long', day: 'numeric', year: 'numeric' })
}

/** Formats a date as "Thursday, December 10". Upcoming events need no year. */
export function formatLocalUpcomingDay(local: Date): string {
  return formatWithFixedCommas(local, { weekday: 'long', month: 'long', day: 'numeric' })
}

/** The month and day for a date tile, such as "Dec" and "10". */
export function dateTileOf(local: Date): { month: string; day: string } {
  const parts = cachedDateFormatter({ month: 'short', day: 'numeric' }).formatToParts(local)
  const part = (wanted: string) => parts.find(({ type }) => type === wanted)?.value ?? ''
  return { month: part('month'), day: part('day') }
}

/** Formats a date as "December 10". */
export function formatLocalMonthAndDay(local: Date): string {
  return formatWithFixedCommas(local, { month: 'long', day: 'numeric' })
}

/** Formats a date as "December 10", with its year unless that is the year of `besideDay` (YYYY-MM-DD). */
export function formatDayBeside(day: string, besideDay: string): string {
  const isSameYear = day.slice(0, 4) === besideDay.slice(0, 4)
  return (isSameYear ? formatLocalMonthAndDay : formatLocalDate)(new Date(day))
}

/** Formats a date as "Dec 10". */
export function formatLocalShortMonthAndDay(local: Date): string {
  return formatWithFixedCommas(local, { month: 'short', day: 'numeric' })
}

/** Formats a date as "Thu, Dec 10". */
export function formatLocalShortDay(local: Date): string {
  return formatWithFixedCommas(local, { weekday: 'short', month: 'short', day: 'numeric' })
}

/** Formats a date as "April 2026". */
export function formatLocalMonth(local: Date): string {
  return cachedDateFormatter({ month: 'long', year: 'numeric' }).format(local)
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
export function formatLocalTime(local: Date, hourCycle: HourCycle): string {
  return normalizeSpaces(cachedDateFormatter(timeFormatOptions(hourCycle)).format(local))
}

/** Formats a time for tables: "Thu, Dec 10, 2026, 6:00 PM". Omits the time if `hourCycle` is null. */
export function formatLocalTimestamp(local: Date, hourCycle: HourCycle | null): string {
  const day = formatWithFixedCommas(local, { weekday: 'short', month: 'short', day: 'numeric', year: 'numeric' })
  return hourCycle ? `${day}, ${formatLocalTime(local, hourCycle)}` : day
}

/** Formats a range as "6:00 – 7:00 PM". The end's day appears only if it differs. */
export function formatLocalTimeRange(
  start: Date,
  end: Date,
  hourCycle: HourCycle,
  dayOf: typeof formatLocalDay,
): string {
  const last = dayOf(end)
  if (dayOf(start) === last)
    return normalizeSpaces(cachedDateFormatter(timeFormatOptions(hourCycle)).formatRange(start, end))
  return `${formatLocalTime(start, hourCycle)} – ${last}, ${formatLocalTime(end, hourCycle)}`
}

/** Formats a range as "Thursday, December 10, 6:00 – 7:00 PM". */
export function formatLocalDateTimeRange(
  start: Date,
  end: Date,
  hourCycle: HourCycle,
  dayOf = formatLocalUpcomingDay,
): string {
  return `${dayOf(start)}, ${formatLocalTimeRange(start, end, hourCycle, dayOf)}`
}

/** Formats a reader's local times as "Your time: Friday, December 11, 3:00 – 4:00 AM (Berlin)". */
export function formatYourTime(start: Date, end: Date, readerZone: string, hourCycle: HourCycle): string {
  return t('Your time: {time} ({city})', {
    time: formatLocalDateTimeRange(start, end, hourCycle),
    city: cityOfTimeZone(readerZone),
  })
}

/** Formats a time as "Thursday, December 10, 6:00 PM". */
export function formatLocalDayAndTime(local: Date, hourCycle: HourCycle): string {
  return `${formatLocalUpcomingDay(local)}, ${formatLocalTime(local, hourCycle)}`
}

/** Adds a reader's local time to a formatted one: "… (Friday, December 11, 3:00 AM in Berlin)". */
export function withReadersTime(time: string, local: Date, readerZone: string, hourCycle: HourCycle): string {
  return t('{time} ({localTime} in {city})', {
    time,
    localTime: formatLocalDayAndTime(local, hourCycle),
    city: cityOfTimeZone(readerZone),
  })
}
