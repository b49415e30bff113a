import { expect, it } from 'vitest'
import { expectedGuestsText } from '#components/events/guests/guest-counts.ts'
import { eventPreviewContent } from '#components/events/link-preview-content.ts'
import { isFull, seatAvailabilityText, seatsLeftLabel, seatsTakenLabel } from '#lib/events/seats/view'

const mine = { state: 'going' } as const

it.each([
  [0, null, null, '0 going', '0 going', 'No one has a seat yet. Be the first.'],
  [1, null, null, '1 going', '1 going', '1 person going. There’s room for more.'],
  [0, 1, null, '0 of 1 seat taken', '1 seat left', '1 of 1 seat left. One could be yours.'],
  [4, 20, null, '4 of 20 seats taken', '16 seats left', '16 of 20 seats left. One could be yours.'],
  [4, 20, mine, '4 of 20 seats taken', '16 seats left', '4 of 20 seats taken'],
  [1, 1, null, '1 of 1 seat taken', 'Full', 'Full for now, but seats do open up.'],
  [3, 1, null, '3 going, 1 seat', 'Full', 'Full for now, but seats do open up.'],
])('describes %s guests with %s seats to someone with the RSVP %j', (going, capacity, rsvp, taken, left, invite) => {
  expect(seatsTakenLabel({ going, capacity })).toBe(taken)
  expect(seatsLeftLabel({ going, capacity })).toBe(left)
  expect(seatAvailabilityText({ going, capacity, mine: rsvp })).toBe(invite)
  expect(isFull({ going, capacity })).toBe(capacity !== null && going >= capacity)
})

it("invites with the seats left on an event's picture", () => {
  const event = { title: 'Chat', status: 'published', mode: 'online', timeZone: 'UTC', hasTime: true } as const
  const count = (going: number, capacity: number | null, past = false, came: number | null = null) =>
    eventPreviewContent(
      { ...event, startsAt: '2027-01-01T18:00:00Z', going, came, capacity },
      { name: 'Quorum', hourCycle: 'h12', accent: null, logoVersion: null },
      past,
    ).count
  expect([count(3, 1), count(1, null), count(2, 9)]).toEqual(['', '1 going', '7 seats left'])
  // An RSVP doesn't say who showed up.
  expect([count(3, 9, true), count(1, 9, true), count(0, 9, true)]).toEqual(['3 RSVPs', '1 RSVP', ''])
  expect([count(3, 9, true, 2), count(3, 9, true, 1)]).toEqual(['2 people came', '1 person came'])
})

it.each([
  [1, 0, '1 person going'],
  [0, 1, '1 person on the waitlist'],
  [2, 1, '2 people going and 1 on the waitlist'],
  [0, 0, null],
])('describes the recipients of an update for %i guests and %i on the waitlist', (going, waiting, who) => {
  expect(expectedGuestsText({ going, waiting, toApprove: 0 })).toBe(who)
})
