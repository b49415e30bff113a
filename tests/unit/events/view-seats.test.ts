import { expect, it } from 'vitest'
import { eventPreviewContent } from '#components/events/link-preview-content.ts'
import { isFull, seatsLeftLabel, seatsTakenLabel } from '#domains/events/seats-and-waitlist/view'

it.each([
  [0, null, '0 going', '0 going'],
  [1, null, '1 going', '1 going'],
  [0, 1, '0 of 1 seat taken', '1 seat left'],
  [4, 20, '4 of 20 seats taken', '16 seats left'],
  [1, 1, '1 of 1 seat taken', 'Full'],
  [3, 1, '3 going, 1 seat', 'Full'],
])('describes %s guests with %s seats', (going, capacity, taken, left) => {
  expect(seatsTakenLabel({ going, capacity })).toBe(taken)
  expect(seatsLeftLabel({ going, capacity })).toBe(left)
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
  ['someone waits, but has not asked for it', { waiting: 1, offered: 0 }, false],
  ['it is offered to someone', { waiting: 1, offered: 1 }, true],
  ['another one is offered', { capacity: 3, waiting: 1, offered: 1 }, false],
  ['no one waits', { waiting: 0, offered: 0 }, false],
])('says whether a newcomer would wait although a seat is empty: %s', (_case, seats, expected) => {
  expect(isFull({ going: 1, capacity: 2, ...seats })).toBe(expected)
})
