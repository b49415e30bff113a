// Not translated in this file: words that are searched for, and never shown.
// Turns time expressions such as “last spring” into date tokens of the search index: when:2026, when:2026-05, and
// when:05 for May of any year.

import { perLanguage } from '#lib/language'
import { dayMs } from '#lib/time/lengths'
import type { Hint } from './rules-words.ts'
import { normalizeSearchText } from './rules-words.ts'

/** The dates that time expressions are relative to. Days are YYYY-MM-DD in the site’s time zone. */
export type Calendar = { today: string; timeZone: string; firstEvent: string | null; lastEvent: string | null }

/** A time expression. `words` is the whole expression; the other fields are its parts. */
export type TimeExpression = Partial<
  Record<'which' | 'name' | 'year' | 'decade' | 'count' | 'unit' | 'event', string>
> & {
  words: string
}

const months = 'january february march april may june july august september october november december'.split(' ')

/** The index (January is 0) of each season’s first month in the northern hemisphere. */
const seasons: Readonly<Record<string, number>> = { spring: 2, summer: 5, fall: 8, autumn: 8, winter: 11 }

const southern =
  /^(?:Australia\/|Antarctica\/|America\/(?:Argentina|Buenos_Aires|Sao_Paulo|Santiago|Montevideo|Asuncion|La_Paz|Lima)|Pacific\/(?:Auckland|Chatham|Fiji)|Africa\/(?:Johannesburg|Windhoek|Maputo|Harare|Gaborone))/

const counts: Readonly<Record<string, readonly [least: number, most: number]>> = {
  ...Object.fromEntries(
    'one two three four five six seven eight nine ten'.split(' ').map((n, at) => [n, [at + 1, at + 1]]),
  ),
  ...{ a: [1, 1], couple: [1, 3], few: [2, 6], several: [2, 6], some: [2, 6] },
}

const year = '(?:19|20)\\d\\d'
const meeting = '(?:meetup|meeting|event|session|chat)'

// “May” and abbreviated months are also ordinary words, so they count only where a date is likely.
const ambiguousMonths = `may|sept|${months.map((month) => month.slice(0, 3)).join('|')}`
const name = [
  ...Object.keys(seasons),
  ...months.filter((month) => month !== 'may'),
  `(?<=(?:^| )(?:in|from|last|this|past|next|the|since|around|early|late|mid|of|or|during|on) )(?:${ambiguousMonths})`,
  `(?:${ambiguousMonths})(?= (?:${year}|${meeting})\\b)`,
  'may$',
].join('|')

const phrases = [
  `(?:(?<which>last|this|past|next) )?(?<name>${name})(?:time)?(?: \\d\\d?(?:st|nd|rd|th)?)?(?: (?:of )?(?<year>${year}|(?:last|this) year))?`,
  `(?:a )?(?<count>\\d\\d?|${Object.keys(counts).join('|')}) (?:of )?(?<unit>day|week|month|year)s? (?:ago|back)`,
  '(?<which>last|this|past|next) (?<unit>week|month|year)',
  `(?<event>first|last|previous|latest) (?:(?<=last )time|${meeting})`,
  '(?<unit>yesterday|recently|lately)',
  `(?<year>${year})(?:_(?<name>0[1-9]|1[0-2])(?:_\\d\\d)?)?`,
  '(?<decade>(?:19|20)\\d0|(?<=the )[5-9]0)s',
].map(
  (phrase) => `(?<=^| )(?:(?:back in|early|earlier|late|mid|around|since|during) )?${phrase}(?: ${meeting})?(?= |$)`,
)

/** The months in the site's language, January first. */
const localMonths = perLanguage((language) => {
  const format = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' })
  return months.map((_, at) => normalizeSearchText(format.format(Date.UTC(2000, at))))
})

/** Matches “März 2024” and “marzo de 2024”. `phrases` has the months that are spelled as in English. */
const localPhrases = perLanguage(() => {
  const names = localMonths().filter((month) => !months.includes(month))
  if (names.length === 0) return []
  return [`(?<=^| )(?:\\d\\d? (?:de )?)?(?<name>${names.join('|')})(?: (?:del? )?(?<year>${year}))?(?= |$)`]
})

export function extractTimeExpressions(text: string): { times: TimeExpression[]; rest: string } {
  const times: TimeExpression[] = []
  let rest = text
  for (const phrase of [...localPhrases(), ...phrases]) {
    const pattern = new RegExp(phrase, 'g')
    for (const found of rest.matchAll(pattern)) times.push({ ...found.groups, words: found[0] })
    rest = rest.replace(pattern, '')
  }
  return { times, rest }
}

/** Converts a YYYY-MM-DD date to the number of months since January of the year 0. */
const monthOf = (day: string) => Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7)) - 1
const range = (first: number, length: number) => Array.from({ length }, (_, at) => first + at)
const twoDigitMonth = (month: number) => String((month % 12) + 1).padStart(2, '0')
const monthTokens = (list: readonly number[]) =>
  list.map((month) => `when:${Math.floor(month / 12)}-${twoDigitMonth(month)}`)
const monthOfAnyYearTokens = (list: readonly number[]) => list.map((month) => `when:${twoDigitMonth(month)}`)
const yearTokens = (list: readonly number[]) => list.map((each) => `when:${each}`)

/** The date tokens for a time expression: its most likely meaning, other possible meanings, and adjacent dates. */
type DateTokens = { best: string[]; fair: string[]; near: string[] }

function tokensOfMonthRange(first: number, length: number): DateTokens {
  return { best: monthTokens(range(first, length)), fair: [], near: monthTokens([first - 1, first + length]) }
}

function tokensOfYearRange(first: number, length: number): DateTokens {
  return { best: yearTokens(range(first, length)), fair: [], near: yearTokens([first - 1, first + length]) }
}

function tokensOfMonthOrSeason({ which, name = '', year }: TimeExpression, { today, timeZone }: Calendar): DateTokens {
  const now = monthOf(today)
  const season = seasons[name]
  const length = season === undefined ? 1 : 3
  const start =
    season === undefined
      ? Number(name) - 1 ||
        Math.max(
          0,
          months.findIndex((month, at) => month.startsWith(name) || localMonths()[at] === name),
        )
      : (season + (southern.test(timeZone) ? 6 : 0)) % 12
  const thisYear = Math.floor(now / 12)
  const startIn = (each: number) => each * 12 + start
  if (year) {
    const first = startIn({ 'last year': thisYear - 1, 'this year': thisYear }[year] ?? Number(year))
    // “Winter 2026” may also mean the winter that began in 2025, so its months are a possible meaning (`fair`).
    return {
      ...tokensOfMonthRange(first, length),
      fair: start + length > 12 ? monthTokens(range(first - 12, length)) : [],
    }
  }
  const begun = now - ((now - start) % 12)
  const isOver = begun + length <= now
  if (which === 'next') return tokensOfMonthRange(begun + 12, length)
  if (which === 'this')
    return { ...tokensOfMonthRange(begun, length), fair: monthTokens(range(startIn(thisYear), length)) }
  const over = isOver ? begun : begun - 12
  if (which) return { ...tokensOfMonthRange(over, length), fair: monthTokens(range(begun, length)) }
  return {
    best: monthTokens([...range(over, length), ...range(begun, length)]),
    fair: monthOfAnyYearTokens(range(begun, length)),
    near: monthOfAnyYearTokens([begun - 1, begun + length]),
  }
}

const daysIn: Readonly<Record<string, number>> = { day: 1, yesterday: 1, week: 7 }

function tokensOfRelativeTime({ which = '', count = '', unit = '' }: TimeExpression, { today }: Calendar): DateTokens {
  const now = monthOf(today)
  if (unit === 'recently' || unit === 'lately') return tokensOfMonthRange(now - 2, 3)
  if (which === 'past' && unit === 'year') return tokensOfMonthRange(now - 12, 13)
  const back = { this: 0, next: -1 }[which] ?? (count ? Number(count) : 1)
  const [least, most] = counts[count] ?? [back, back]
  if (unit === 'month') return tokensOfMonthRange(now - most, most - least + 1)
  if (unit === 'year') return tokensOfYearRange(Math.floor(now / 12) - most, most - least + 1)
  // The index has no tokens for days or weeks, so expressions such as “two weeks ago” are rounded to months.
  const monthBefore = (units: number) =>
    monthOf(new Date(Date.parse(today) - units * (daysIn[unit] ?? 1) * dayMs).toISOString())
  const margin = unit === 'week' ? 0.5 : 0
  const first = monthBefore(most + margin)
  return tokensOfMonthRange(first, monthBefore(least - margin) - first + 1)
}

function dateTokensOf(time: TimeExpression, calendar: Calendar): DateTokens {
  const { name, year, decade, event } = time
  if (name) return tokensOfMonthOrSeason(time, calendar)
  if (year) return tokensOfYearRange(Number(year), 1)
  if (decade) return tokensOfYearRange(Number(decade.padStart(4, '19')), 10)
  if (!event) return tokensOfRelativeTime(time, calendar)
  return tokensOfMonthRange(
    monthOf((event === 'first' ? calendar.firstEvent : calendar.lastEvent) ?? calendar.today),
    1,
  )
}

/** The index's date tokens for these time expressions, with their scores. `worth` is the likeliest meaning's score. */
export function scoredDateTokensOf(
  times: readonly TimeExpression[],
  calendar: Calendar,
  worth: number,
): { hints: Hint[]; near: Hint } {
  const all = times.map((time) => dateTokensOf(time, calendar))
  const hint = (level: keyof DateTokens, share: number) => ({
    marks: [...new Set(all.flatMap((marks) => marks[level]))],
    worth: worth * share,
  })
  return {
    hints: [hint('best', 1), hint('fair', 0.8)].filter(({ marks }) => marks.length > 0),
    near: hint('near', 0.4),
  }
}
