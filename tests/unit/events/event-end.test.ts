import { expect, it } from 'vitest'
import { lengthToKeepOf, timeAfter } from '#components/events/edit/event-length.ts'
import { endTimeHintOf } from '#components/events/edit/event-time-fields.tsx'

it.each([
  ['23:00', '00:30', 'The next day, March 1.'],
  ['23:00', '00:00', 'The next day, March 1.'],
  ['18:00', '19:00', 'If it’s before the start, it’s the next day.'],
  ['18:00', '', 'If it’s before the start, it’s the next day.'],
])('shows for %s to %s the date of the end', (startTime, endTime, hint) => {
  expect(endTimeHintOf({ date: '2027-02-28', startTime, endTime })).toBe(hint)
})

it('does not depend on the date', () => {
  expect(endTimeHintOf({ date: '', startTime: '23:00', endTime: '01:00' })).toBe('The next day.')
})

it.each([
  ['18:00', '19:30', 90],
  ['23:00', '01:00', 120],
  ['08:00', '22:00', 840],
  ['', '19:00', null],
  ['18:00', '', null],
  ['18:00', '18:00', null],
  ['18:00', '10:00', null],
])('keeps from “%s” to “%s” a length of %s', (startTime, endTime, minutes) => {
  expect(lengthToKeepOf(startTime, endTime)).toBe(minutes)
})

it('moves the end past midnight', () => {
  expect([timeAfter('08:05', 60), timeAfter('23:00', 60), timeAfter('23:30', 90)]).toEqual(['09:05', '00:00', '01:00'])
})
