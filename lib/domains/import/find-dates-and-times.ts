import * as chrono from 'chrono-node'
import { formatDate, formatTimeInput } from '#lib/time/date-format'
import { isValidDateString, localDateOf, localTimeToNearestInstant } from '#lib/time/dates'
import { dayMs, minuteMs } from '#lib/time/lengths'
import { isTimeZone, parseTimeZoneInput } from '#lib/time/zone-input'
import { zoneNamedIn } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'
import type { FoundDate, PlannedEvent, ReaderContext } from './planned-item-types.ts'

type EventTime = Pick<PlannedEvent, 'date' | 'startTime' | 'endTime' | 'timeZone'>

const yearFirstDate =
  /(?<!\d)((?:19|20)\d\d)(?:[-./_年 ](\d\d?)[-./_月 ](\d\d?)日?(?![\d:])|(0[1-9]|1[0-2])([0-3]\d)(?![\da-su-z]))/i
const yearLastDate = /(?<!\d[-./]?)(\d\d?)([-./_])(\d\d?)\2((?:19|20)\d\d|(?<=\/|\d\d\.\d\d\.)\d\d)(?![-./]?\d)/
const languages = [chrono.en, chrono.de, chrono.fr, chrono.es, chrono.pt, chrono.nl, chrono.it]

const toIsoDate = (year: string | number, month: string | number, day: string | number) =>
  [String(year).padStart(4, '20'), ...[month, day].map((part) => String(part).padStart(2, '0'))].join('-')
const validDates = (...dates: string[]) => [...new Set(dates)].filter(isValidDateString)

/** The first full date in a line, in numbers or in words. */
export function findDate(line: string): FoundDate | null {
  const text = line.slice(0, 200).replace(/https?:\S+/g, '')
  const [iso, year = '', ...parts] = yearFirstDate.exec(text) ?? []
  const [month = '', day = ''] = parts.filter(Boolean)
  if (iso) return { text: iso, dates: validDates(toIsoDate(year, month, day)) }
  const [short, one = '', , other = '', last = ''] = yearLastDate.exec(text) ?? []
  if (short) return { text: short, dates: validDates(toIsoDate(last, one, other), toIsoDate(last, other, one)) }
  if (!/(?<!\d)(?:19|20)\d\d(?!\d)/.test(text) || !/(?<!\d)\d\d?(?!\d)/.test(text)) return null
  for (const { strict } of languages)
    for (const { start, text: words } of strict.parse(text)) {
      const part = (name: chrono.Component) => (start.isCertain(name) ? Number(start.get(name)) : 0)
      const dates = validDates(toIsoDate(part('year'), part('month'), part('day')))
      if (part('year') > 0 && dates[0] && words.includes(String(part('year')))) return { text: words, dates }
    }
  return null
}

/** Like `findDate`, for a value labeled as a date. Also accepts 14.3.24, which elsewhere could be a version number. */
export function findLabeledDate(value: string): FoundDate | null {
  const [text, start, year] = /(?<![\d.])(\d\d?\.\d\d?\.)(\d\d)(?!\.?\d)/.exec(value.slice(0, 200)) ?? []
  const padded = text ? findDate(`${start}20${year}`) : null
  return findDate(value) ?? (text && padded ? { ...padded, text } : null)
}

const monthNamesIn = (locale: string, month: 'long' | 'short') =>
  Array.from({ length: 12 }, (_, at): [string, number] => [
    new Date(Date.UTC(2000, at)).toLocaleString(locale, { month, timeZone: 'UTC' }).toLowerCase(),
    at + 1,
  ])

/** Month numbers by name. Only English abbreviations count: foreign ones such as "set" and "out" are English words. */
const months = new Map([
  ...['en', 'de', 'fr', 'es', 'pt', 'nl', 'it'].flatMap((locale) => monthNamesIn(locale, 'long')),
  ...monthNamesIn('en', 'short'),
  ['sept', 9],
])
const monthName = String.raw`(?<!\p{L})(?<month>${[...months.keys()].join('|')})(?!\p{L})\.?`
const dayNumber = String.raw`(?<![\d#:])(?<day>\d\d?)(?:st|nd|rd|th|er|º)?(?![\p{L}\d]|:\d)`
const yearNumber = String.raw`(?<!\d)(?<year>(?:19|20)\d\d)(?!\d)`
const patterns = (...sources: string[]) => sources.map((source) => new RegExp(source, 'iu'))
const germanDay = String.raw`(?<=\b(?:am|vom) )(?<day>\d\d?)\.(?<month>\d\d?)\.(?!\d)`
const dayForms = patterns(`${monthName}[ -]${dayNumber}`, `${dayNumber}\\.?[ -](?:of |de )?${monthName}`, germanDay)
const monthForms = patterns(
  `${monthName},?[ _-](?:de )?${yearNumber}`,
  `${yearNumber}[ _-]${monthName}`,
  String.raw`${yearNumber}[-_./](?<month>0[1-9]|1[0-2])(?![\p{L}\d]|[-_.]\d\d?(?!\d))`,
)
const onlyMonthName = patterns(`^${monthName}$`)

function matchDateParts(forms: readonly RegExp[], line: string) {
  const text = line.slice(0, 200).replace(/https?:\S+/g, '')
  const found = forms.map((form) => form.exec(text)).find(Boolean)
  const { year, month = '', day = '' } = found?.groups ?? {}
  return found ? { text: found[0], year, month: months.get(month.toLowerCase()) ?? month, day } : null
}

/** Finds a day and month without a year, such as "March 6", and places it in `year`. */
export function findDateWithoutYear(line: string, year: number): FoundDate | null {
  const numbers = /^(?:\p{L}+,? )?(\d\d?\/\d\d?)$/u.exec(line)?.[1]
  if (numbers) return { text: numbers, dates: findDate(`${numbers}/${year}`)?.dates ?? [] }
  const found = matchDateParts(dayForms, line)
  return found ? { text: found.text, dates: validDates(toIsoDate(year, found.month, found.day)) } : null
}

// Not translated: codes.
const otherLocales = 'bg ca cs da el fi hu id nb pl ro ru sk sv tr uk'.split(' ')
/** English month names by those of further languages, in the form that follows a day. */
const englishMonths = new Map(
  otherLocales.flatMap((locale) => {
    const format = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'long', timeZone: 'UTC' })
    return [...months]
      .slice(0, 12)
      .map(([name], at) => [/\p{L}{3,}/u.exec(format.format(Date.UTC(2000, at)))?.[0].toLowerCase(), name])
  }),
)

const halfYear = 183 * dayMs

/** What supplies the year for a date without one: a year mentioned nearby, or else the previous meeting's date. */
export type DateContext = { year?: number | undefined; date?: string | undefined }

/** Finds a day and month without a year, and gives it `year`, or else the year that puts it nearest to `date`. */
export function findDateInContext(text: string, { year, date }: DateContext): FoundDate | null {
  if (year) return findDateWithoutYear(text, year)
  if (!date) return null
  const isNear = (found: FoundDate | null) => Math.abs(Date.parse(found?.dates[0] ?? '') - Date.parse(date)) <= halfYear
  return [0, -1, 1].map((step) => findDateWithoutYear(text, Number(date.slice(0, 4)) + step)).find(isNear) ?? null
}

/** Finds a day in more languages than `findDate`. Its year can be elsewhere in the line, or come from the date `near`. */
export function findDay(line: string, near?: string): FoundDate | null {
  if (!/\d/.test(line)) return null
  const text = line
    .replace(/\p{L}{3,}/gu, (word) => englishMonths.get(word.toLowerCase()) ?? word)
    .replace(/(?<=\d) ?[年년月월] ?(?=\d)/g, '-')
  const full = findDate(line) ?? (text === line ? null : findDate(text))
  return full ?? findDateInContext(text, { year: findYear(text), date: near })
}

/** Finds "June 2018", "2018-06" and the like. With `year`, a line that is just "June" counts too. */
export function findMonth(line: string, year?: number): FoundDate | null {
  const found = matchDateParts(year ? [...monthForms, ...onlyMonthName] : monthForms, line)
  return found && { text: found.text, dates: [toIsoDate(found.year ?? year ?? '', found.month, 1)], onlyMonth: true }
}

/** The year in a text; undefined if it names none or several. */
export function findYear(line: string): number | undefined {
  const years = new Set(line.match(/(?<![\p{L}\d])(?:19|20)\d\d(?![\p{L}\d])/gu))
  return years.size === 1 ? Number([...years][0]) : undefined
}

/** The date in a file's name, or else in the names of its folders. */
export function findDateInPath(path: string): FoundDate | null {
  const parts = path.replace(/\.[a-z]+$/i, '').split('/')
  const inWords = (text: string) => findDate(text) ?? findDate(text.replace(/[-_]/g, ' '))
  const year = parts.findLast((part) => /^(?:19|20)\d\d$/.test(part))
  const found = parts.toReversed().values().map(inWords).find(Boolean)
  // Handle a year in a folder's name, as in 2024/03/02/notes.md or 2024/March 2.md.
  return found ?? (year ? (findDate(parts.join('/')) ?? inWords(`${parts.at(-1)} ${year}`)) : null)
}

export const findDayOrMonthInPath = (path: string) => findDateInPath(path) ?? findMonth(path)

/** Lists the order of each unambiguous date in a text: true for 31/01/2024 (day first), false for 01/31/2024. */
export function detectDayMonthOrders(text: string): boolean[] {
  return [...text.matchAll(new RegExp(yearLastDate, 'g'))].flatMap(([, one, , other]) => {
    const [month = 0, day = 0] = [one, other].map(Number).sort((a, b) => a - b)
    return month <= 12 && day > 12 && day <= 31 ? [Number(one) === day] : []
  })
}

/**
 * Resolves a found date to one day, and asks the organizer if it is ambiguous. Warns and returns null if it is invalid.
 * @param other - another mention of the same day, which can show whether the day or the month comes first
 */
export function resolveDate(
  written: FoundDate,
  line: number | null,
  reading: ReaderContext,
  other?: FoundDate | null,
): string | null {
  const [monthFirst, dayFirst] = written.dates
  if (!monthFirst) {
    reading.warn(line, t('“{text}” isn’t a date. Correct it, and import the file again.', { text: written.text }))
    return null
  }
  if (!dayFirst) return monthFirst
  const proven = other?.dates.length === 1 && written.dates.find((date) => date.slice(5) === other.dates[0]?.slice(5))
  if (proven) return proven
  reading.ask('dates', line, written.text)
  return reading.dayFirst ? dayFirst : monthFirst
}

/** `offset` is the UTC offset, if the text names a zone. */
type FoundTimes = { text: string; start: string; end?: string; offset?: string }

/** The first time or time range in a line. */
export function findTimes(line: string, date: string): FoundTimes | null {
  return findTimestamp(line) ?? findWrittenTimes(line, date)
}

const clockTime = String.raw`(?<time>\d\d?:\d\d)`
const seconds = String.raw`:\d\d(?:\.\d+)?`
const utcOffset = String.raw`(?:Z|(?<sign>[+-])(?<hours>1[0-4]|0?\d)(?::?(?<minutes>[0-5]\d))?)(?!\w|:\d| ?[AaPp]\.?[Mm]\b)`

/** The forms in which a number after a time is its UTC offset. Elsewhere it is the end, as in "18:00-20:00". */
const timestampForms = [
  `T${clockTime}(?:${seconds})? ?`,
  String.raw`(?=\d\d)${clockTime}${seconds} ?`,
  `${clockTime}${seconds} `,
  String.raw`(?<=\d{4}-\d\d-\d\d )${clockTime} (?=-0\d)`,
].map((form) => new RegExp(form + utcOffset))

/** A time with its UTC offset, as programs write it. */
function findTimestamp(line: string): FoundTimes | null {
  const found = timestampForms.map((form) => form.exec(line)).find(Boolean)
  if (!found) return null

  const { time = '', sign = '+', hours = '0', minutes = '00' } = found.groups ?? {}
  return { text: found[0], start: time.padStart(5, '0'), offset: `${sign}${hours.padStart(2, '0')}:${minutes}` }
}

const marksTime = /\d:\d\d|\d ?[ap]\.?m\b|\d ?Uhr/i
const dayInWords = dayForms.map(({ source }) => source).join('|')
/** Shows that the number in "May 6-8pm" is an hour. */
const restOfTime = String.raw`(?:[-–]\d\d?(?::\d\d)?)? ?(?:[ap]\.?m|Uhr)\b`

/** Numbers that the date library would take for an hour: dates, "#12", and a zone's offset that follows no time. */
const otherNumbers = [
  new RegExp(yearFirstDate, 'gi'),
  new RegExp(yearLastDate, 'g'),
  new RegExp(String.raw`(?:${dayInWords})(?!${restOfTime})(?:,? (?:de )?(?:19|20)\d\d(?!\d))?`, 'giu'),
  // The day in "Thursday 23 - 7pm".
  /(?<![\d:.])(?:1[3-9]|[23]\d)(?= ?[-–] ?\d\d?(?::\d\d)? ?[ap]\.?m\b)/gi,
  /(?<![\d:])\d\d?\/\d\d?(?![\d:]| ?[ap]\.?m\b)|#\d+/gi,
  /(?<!(?:\d|[ap]\.?m\.?|Uhr)[ ,(]{0,3})(?:UTC|GMT) ?[+-]\d\d?:\d\d/gi,
]

/** A time or time range as people write it, such as "6-7pm" or "19 Uhr". */
function findWrittenTimes(line: string, date: string): FoundTimes | null {
  const usual = withUsualSigns(line.slice(0, 200))
  if (!marksTime.test(usual)) return null

  const text = otherNumbers.reduce((rest, numbers) => rest.replace(numbers, ' '), usual).replace(/(?<=\s)T(?=\d)/g, '')
  const { casual } = /Uhr/i.test(text) ? chrono.de : chrono.en
  const found = casual.parse(text, new Date(`${date}T12:00Z`)).find(isTimeOfDay)
  if (!found) return null

  const clock = (at: chrono.ParsedComponents) => formatMinutes(Number(at.get('hour')) * 60 + Number(at.get('minute')))
  const minutes = found.start.isCertain('timezoneOffset') ? found.start.get('timezoneOffset') : null
  return {
    text: found.text,
    start: clock(found.start),
    ...(found.end?.isCertain('hour') && { end: clock(found.end) }),
    ...(minutes !== null && { offset: (minutes < 0 ? '-' : '+') + formatMinutes(Math.abs(minutes)) }),
  }
}

/** Rewrites what the date library can't read: "19.30 Uhr", "19:30h", "19h30", and the slash of an ISO interval. */
function withUsualSigns(line: string): string {
  return line
    .replace(/(?<![\d.])(\d\d?)\.(\d\d)(?= ?Uhr)/gi, '$1:$2')
    .replace(/(?<![\d.])(\d\d?)\.(00|15|30|45)(?= ?[-–] ?\d\d? ?Uhr)/gi, '$1:$2')
    .replace(/(?<=\d:\d\d) ?h\b/g, '')
    .replace(/\b(1\d|2[0-3])h(\d\d)\b/g, '$1:$2')
    .replace(/(?<=:\d\d)\/(?=\d{4}-)/, ' - ')
}

/** The date library also finds an hour in "Thursday 23" and "at 5 Main Street", so the words must mark it as a time. */
function isTimeOfDay({ start, text }: chrono.ParsedResult): boolean {
  return start.isCertain('hour') && (marksTime.test(text) || /\bnoon\b/i.test(text))
}

const formatMinutes = (minutes: number) => new Date(minutes * minuteMs).toISOString().slice(11, 16)

/** Combines a day with the times found in `text`, converted to the import's time zone. */
export function eventTimeOf(date: string, text: string, line: number | null, reading: ReaderContext): EventTime {
  const { timeZone } = reading
  const times = findTimes(text, date)
  // Treat midnight as no time of day, since static site generators write 00:00 for a date without a time.
  if (!times || (times.start === '00:00' && !times.end) || times.start > '23:59') return { date, timeZone }
  const { start, end, offset } = times
  if (!offset) {
    reading.ask('timeZone', line, start)
    return { date, startTime: start, endTime: end, timeZone }
  }

  // The date library has its own rules for PT, MT, CT and ET. Ours decide.
  const writtenZone = zoneNamedIn(times.text, timeZone)
  const instantOf = (time: string) =>
    writtenZone
      ? localTimeToNearestInstant({ date, time, timeZone: writtenZone })
      : new Date(`${date}T${time}${offset}`)

  return {
    date: localDateOf(instantOf(start), timeZone),
    startTime: formatTimeInput(instantOf(start), timeZone),
    endTime: end && formatTimeInput(instantOf(end), timeZone),
    timeZone,
  }
}

/** Maps abbreviations to time zones. CST and IST are left out, since each stands for several zones. */
const abbreviations: readonly [RegExp, string][] = [
  [/^P[SD]?T$/, 'America/Los_Angeles'],
  [/^MDT$/, 'America/Denver'],
  [/^CDT$/, 'America/Chicago'],
  [/^E[SD]?T$/, 'America/New_York'],
  [/^CES?T$/, 'Europe/Berlin'],
]

/** The zones that a text declares, as in "time zone: Europe/Berlin" or "PST/PDT timezone". */
export function timeZonesDeclaredIn(text: string): string[] {
  const mentions = text.matchAll(/time[ _-]?zone|times are in/gi).take(20)
  const lines = mentions.map(({ index }) => {
    const before = text.slice(Math.max(0, index - 20), index).split('\n')
    return `${before.at(-1)}${text.slice(index, index + 50).split('\n')[0]}`
  })
  return ([...lines].join('\n').match(/\b(?:[A-Z][a-z]+\/[A-Z][\w/]+|[A-Z]{1,3}T)\b/g) ?? []).flatMap((name) => {
    const read = name.includes('/') && isTimeZone(name) ? parseTimeZoneInput(name) : null
    return read && 'zone' in read ? read.zone : (abbreviations.find(([short]) => short.test(name))?.[1] ?? [])
  })
}

/** Formats a date like "March 2, 2024". */
export function formatLongDate(date: string): string {
  return formatDate(new Date(date), 'UTC')
}
