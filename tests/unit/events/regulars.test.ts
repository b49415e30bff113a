import { expect, it } from 'vitest'
import { hasRegularLeft, type RegularsDate } from '#domains/events/regulars/rules'
import { dayMs } from '#lib/time/lengths'

const onDay = (day: number) => new Date(day * dayMs)

const missed = (day: number, change: Partial<RegularsDate> = {}): RegularsDate => ({
  startsAt: onDay(day),
  overAt: onDay(day + 0.25),
  seatedAt: onDay(0),
  came: false,
  saidStillComing: false,
  rated: false,
  hadRole: false,
  wasOrganizer: false,
  othersWaited: true,
  showsAbsence: true,
  turnout: { seated: 6, came: 2 },
  turnoutOfPool: { seated: 3, came: 1 },
  ...change,
})

it('decides a day after the second empty seat since they became a regular', () => {
  const dates = [missed(14), missed(7)]

  expect(hasRegularLeft(dates, onDay(0), onDay(15.25))).toBe(true)
  expect(hasRegularLeft(dates, onDay(0), onDay(15.24))).toBe(false)
  expect(hasRegularLeft(dates, onDay(8), onDay(16))).toBe(false)
})

it.each<Partial<RegularsDate>>([
  { came: true },
  { came: true, seatedAt: null },
  { saidStillComing: true },
  { rated: true },
  { hadRole: true },
  { wasOrganizer: true },
  { seatedAt: onDay(13) },
  { seatedAt: onDay(15) },
  { othersWaited: false },
  { showsAbsence: false },
  { turnout: { seated: 7, came: 2 } },
  { turnoutOfPool: { seated: 3, came: 0 } },
])('counts again after a date with %j', (change) => {
  expect(hasRegularLeft([missed(21), missed(14, change), missed(7)], onDay(0), onDay(30))).toBe(false)
})

it('skips a date without a seat', () => {
  const dates = [missed(21), missed(14, { seatedAt: null })]

  expect(hasRegularLeft(dates, onDay(0), onDay(30))).toBe(false)
  expect(hasRegularLeft([...dates, missed(7)], onDay(0), onDay(30))).toBe(true)
})

it('keeps someone who came today', () => {
  expect(hasRegularLeft([missed(21, { came: true }), missed(14), missed(7)], onDay(0), onDay(21))).toBe(false)
})
