import { afterEach, expect, it } from 'vitest'
import { findDate, findDateWithoutYear } from '#domains/import/find-dates-and-times'
import { languages, setSiteLanguage, suggestLanguage } from '#lib/language'
import { formatNumber, joinWithAnd } from '#lib/text/wording'
import { formatDay, formatEventTime, formatMonthAndDay, formatTimeInput } from '#lib/time/date-format'
import { dateTileOf } from '#lib/time/local-format'
import { localTimeAt } from '#lib/time/zone-rules'

afterEach(() => setSiteLanguage('en-US'))

const event = {
  startsAt: new Date('2027-01-14T18:00Z'),
  endsAt: new Date('2027-01-14T19:00Z'),
  timeZone: 'UTC',
  hasTime: true,
}

it.each([
  ['en-US', 'Thursday, January 14, 2027, 6:00 – 7:00\u00a0PM UTC', '100,000', 'a, b, and c'],
  ['en-GB', 'Thursday 14 January 2027, 18:00 – 19:00 UTC', '100,000', 'a, b and c'],
  ['en-IN', 'Thursday, 14 January 2027, 6:00 – 7:00\u00a0pm UTC', '1,00,000', 'a, b and c'],
  ['en-AU', 'Thursday 14 January 2027, 6:00 – 7:00\u00a0pm UTC', '100,000', 'a, b and c'],
] as const)('writes dates, numbers and lists in %s', (language, ...expected) => {
  setSiteLanguage(language)
  expect([
    formatEventTime(event, languages[language].hourCycle, true),
    formatNumber(100_000),
    joinWithAnd(['a', 'b', 'c']),
  ]).toEqual(expected)
  expect([dateTileOf(localTimeAt(event.startsAt, 'UTC')), formatTimeInput(event.startsAt, 'UTC')]).toEqual([
    { month: 'Jan', day: '14' },
    '18:00',
  ])
})

it('suggests the language whose dates and clock are closest to the browser’s', () => {
  expect(['en', 'en-GB', 'hi-IN', 'uk', 'ja', 'en-NZ'].map(suggestLanguage)).toEqual([
    'en-US',
    'en-GB',
    'en-IN',
    'en-GB',
    'en-GB',
    'en-AU',
  ])
})

it('names a zone by its city outside the US', () => {
  setSiteLanguage('en-GB')
  expect(formatEventTime({ ...event, timeZone: 'Europe/Kyiv' }, 'h23')).toBe(
    'Thursday 14 January, 20:00 – 21:00 (Kyiv)',
  )
})

it.each([
  ['pt-BR', 'quinta-feira, 1º de julho de 2027', '1º de julho', '11 de julho'],
  ['fr-FR', 'jeudi 1er juillet 2027', '1er juillet', '11 juillet'],
  ['es-ES', 'jueves, 1 de julio de 2027', '1 de julio', '11 de julio'],
] as const)('writes the first of a month in %s, so that an import can read it', (language, full, first, eleventh) => {
  setSiteLanguage(language)

  expect(formatDay(new Date('2027-07-01'), 'UTC')).toBe(full)
  expect(formatMonthAndDay(new Date('2027-07-01'), 'UTC')).toBe(first)
  expect(formatMonthAndDay(new Date('2027-07-11'), 'UTC')).toBe(eleventh)
  expect(findDate(full)?.dates).toEqual(['2027-07-01'])
  expect(findDateWithoutYear(first, 2027)?.dates).toEqual(['2027-07-01'])
})
