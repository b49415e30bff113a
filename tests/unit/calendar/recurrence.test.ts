import { expect, it } from 'vitest'
import { recurrenceDays } from '#lib/calendar/recurrence'

const first = (count: number, rule: string, from: string) => recurrenceDays(rule, from).take(count).toArray()

it.each([
  ['2TH', '2026-12-01', '2026-12-10'],
  ['2TH', '2026-10-01', '2026-10-08'],
  ['1TH', '2026-10-01', '2026-10-01'],
  ['1SU', '2026-02-01', '2026-02-01'],
  ['1MO', '2026-02-01', '2026-02-02'],
  ['5TU', '2028-02-01', '2028-02-29'],
  ['-1FR', '2027-01-30', '2027-02-26'],
])('finds %s from %s on: %s', (day, from, found) => {
  expect(first(1, `FREQ=MONTHLY;BYDAY=${day}`, from)).toEqual([found])
})

it('counts every second week from the first day, over the turn of a year', () => {
  expect(first(3, 'FREQ=WEEKLY;INTERVAL=2;BYDAY=TH', '2026-12-17')).toEqual(['2026-12-17', '2026-12-31', '2027-01-14'])
})

it('ends with the last date, which still belongs to it', () => {
  expect(first(9, 'FREQ=WEEKLY;BYDAY=TH;UNTIL=20270114', '2027-01-01')).toEqual(['2027-01-07', '2027-01-14'])
})
