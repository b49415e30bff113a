import { expect, it } from 'vitest'
import { eventCopyToFormValues, newEventFormDefaults } from '#components/events/edit/event-form-values.ts'
import type { ManagedEvent } from '#domains/events/pages/queries'
import type { EventView } from '#domains/events/view'

const last = {
  ...{ startsAt: '2027-01-14T02:00:00Z', endsAt: '2027-01-14T03:30:00Z', timeZone: 'America/Los_Angeles' },
  ...{ hasTime: true, mode: 'hybrid', place: 'Back room', capacity: 12 },
} as EventView

it('takes the zone of a new event from the site, and the hours from the clocks at the latest event', () => {
  expect(newEventFormDefaults('Europe/Berlin', last)).toEqual({
    ...{ startTime: '18:00', endTime: '19:30', timeZone: 'Europe/Berlin' },
    ...{
      mode: 'hybrid',
      place: 'Back room',
      capacity: '12',
      separateSeats: 'no',
      onlineSeats: '',
      plusOnes: '0',
      rsvpHours: 'end',
      approves: 'off',
    },
  })
  expect(newEventFormDefaults('Europe/Kiev', null)).toMatchObject({
    timeZone: 'Europe/Kyiv',
    mode: 'online',
    place: '',
  })
})

it('copies what guests need to join online, with the link', () => {
  const event = { ...last, links: [], joinUrl: 'https://meet.example.org/chat', joinDetails: 'Passcode: mocha' }
  expect(eventCopyToFormValues(event as unknown as ManagedEvent)).toMatchObject({
    joinUrl: 'https://meet.example.org/chat',
    joinDetails: 'Passcode: mocha',
  })
})
