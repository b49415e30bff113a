import { describe, expect, it } from 'vitest'
import {
  checkEventAcceptsRsvps,
  mayLinkActForGuest,
  nextCalendarSequence,
  rsvpLinkExpiry,
  shouldSignInOnRsvpConfirm,
  withOnlyPlaceOrMeetingLink,
} from '#domains/events/rules'

const now = new Date('2026-11-20T12:00:00Z')
const hour = 3_600_000
const later = new Date(now.getTime() + hour)

it.each([
  [{ status: 'published', overAt: later }, 'ok'],
  [{ status: 'draft', overAt: later }, 'no-such-event'],
  [{ status: 'cancelled', overAt: later }, 'event-cancelled'],
  [{ status: 'published', overAt: now }, 'event-over'],
] as const)('is open for RSVPs: %j %s', (event, code) => {
  const checked = checkEventAcceptsRsvps(event, now)
  expect(checked.ok ? 'ok' : checked.failure.code).toBe(code)
})

it.each([
  [-1, 0, 0],
  [-1, 4, 4],
  [0, 0, 1],
  [5, 2, 6],
  [2, 5, 5],
])('raises the SEQUENCE: own %d, event %d, next %d', (own, event, next) =>
  expect(nextCalendarSequence(own, event)).toBe(next),
)

it('keeps a link valid until a day after the event', () => {
  expect(rsvpLinkExpiry(now).toISOString()).toBe('2026-11-21T12:00:00.000Z')
})

describe('Confirm signs in', () => {
  const given = { first: true, requestedAt: new Date(now.getTime() - hour), now, hasRole: false, hasSession: false }

  it('with the first confirmation, within a day', () => {
    expect(shouldSignInOnRsvpConfirm(given)).toBe(true)
    expect(shouldSignInOnRsvpConfirm({ ...given, requestedAt: new Date(now.getTime() - 24 * hour + 1) })).toBe(true)
  })

  it.each([
    ['later confirmations', { first: false }],
    ['a day later', { requestedAt: new Date(now.getTime() - 24 * hour) }],
    ['people with a role', { hasRole: true }],
    ['over another session', { hasSession: true }],
  ])('but not for %s', (_what, change) => expect(shouldSignInOnRsvpConfirm({ ...given, ...change })).toBe(false))
})

describe('an RSVP link may change name and topic', () => {
  const own = { hasRole: false, hasSignedIn: true, isTheirs: false, signsIn: false }

  it.each([
    ['who never signed in otherwise and has no role', { hasSignedIn: false }],
    ['who holds it, signed in', { isTheirs: true }],
    ['whom it signs in', { signsIn: true }],
  ])('of a guest %s', (_who, change) => expect(mayLinkActForGuest({ ...own, ...change })).toBe(true))

  it.each([
    ['who has signed in otherwise', {}],
    ['who has a role', { hasSignedIn: false, hasRole: true }],
  ])('but not of a guest %s', (_who, change) => expect(mayLinkActForGuest({ ...own, ...change })).toBe(false))
})

it('shows a guest of an event with separate seats only how they attend', () => {
  const event = { mode: 'hybrid', place: 'Back room', joinUrl: 'https://example.org/room', separateSeats: true }
  expect(withOnlyPlaceOrMeetingLink(event, 'online')).toMatchObject({
    mode: 'online',
    place: null,
    joinUrl: event.joinUrl,
  })
  expect(withOnlyPlaceOrMeetingLink(event, 'in-person')).toMatchObject({
    mode: 'in-person',
    place: 'Back room',
    joinUrl: null,
  })
  expect(withOnlyPlaceOrMeetingLink(event, null)).toMatchObject({ mode: 'in-person', joinUrl: null })
  expect(withOnlyPlaceOrMeetingLink({ ...event, separateSeats: false }, null)).toMatchObject({
    mode: 'hybrid',
    joinUrl: event.joinUrl,
  })
})
