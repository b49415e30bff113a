import { expect, it } from 'vitest'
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
