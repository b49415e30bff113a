import { describe, expect, it } from 'vitest'
import type { EventPageData } from '#app/(site)/events/[slug]/load-event-page'
import { viewerStateOf } from '#app/(site)/events/[slug]/viewer-state'

const nothing = async () => undefined
const actions = { rsvp: nothing, cancel: nothing, undo: nothing }

const member = { kind: 'member', role: 'member', name: 'Ana' }
const organizer = { ...member, role: 'organizer' }
const event = {
  slug: 'chat',
  status: 'published',
  capacity: null,
  going: 1,
  mine: null,
  moderates: false,
  hasNotes: false,
}
const visitorsPage = {
  actor: { kind: 'visitor' },
  query: {},
  event,
  preview: null,
  past: false,
  gathering: { board: null },
  roles: [],
  upcoming: {},
}

const stateOf = (change: object) => viewerStateOf({ ...visitorsPage, ...change } as unknown as EventPageData, actions)

describe('before the event', () => {
  it('gives a newcomer the summary first, and a shortcut to the form', () => {
    expect(stateOf({})).toMatchObject({
      live: false,
      shortcut: { href: '#rsvp', label: 'Save a seat' },
      summaryComesFirst: true,
      cardComesLast: true,
      cardIsSecondChoice: false,
      mayTakeRoles: false,
    })
  })

  it.each([
    ['a member', { actor: member, event: { ...event, mine: { state: 'going' } } }],
    ['a remembered guest', { upcoming: { remembered: { state: 'waitlisted' } } }],
  ])('shows %s their own RSVP first', (_who, change) => {
    expect(stateOf(change)).toMatchObject({ shortcut: null, summaryComesFirst: false, cardComesLast: false })
  })

  it.each([{ query: { sent: '1' } }, { upcoming: { rsvpDraft: {} } }, { upcoming: { resendDraft: {} } }])(
    'has no shortcut after %j',
    (change) => {
      expect(stateOf(change)).toMatchObject({ shortcut: null, cardComesLast: false })
    },
  )

  it.each([
    [undefined, null],
    ['1', 'request'],
    ['nonsense', 'request'],
    ['link', 'link'],
    ['other', 'other'],
  ])('reads ?sent=%s as %s', (sent, email) => {
    expect(stateOf({ query: { sent } }).card.sent).toBe(email)
  })

  it.each([
    [{ said: 'yes' }, true],
    [{ chose: 'series' }, true],
    [{ said: 'no' }, false],
  ])('decides by %j whether to offer future events', (query, offers) => {
    expect(stateOf({ actor: member, query }).offersFutureEvents).toBe(offers)
  })

  it('lists the roles that a member would lose by canceling, which moderating is not', () => {
    const roles = [
      { role: 'moderator', mine: {} },
      { role: 'host', mine: {} },
      { role: 'speaker', mine: null },
    ]

    expect(stateOf({ actor: member, roles }).card.member?.roles).toEqual(['host'])
  })
})

describe('while people meet', () => {
  it.each([{ upcoming: { meetingIsOpen: true } }, { gathering: { board: { live: true } } }])(
    'is live with %j',
    (change) => {
      expect(stateOf(change)).toMatchObject({ live: true, cardIsSecondChoice: true })
    },
  )

  it.each([
    ['board', { cardIsSecondChoice: true, card: { lacksCall: false } }],
    ['email-link', { cardIsSecondChoice: true, card: { lacksCall: true } }],
    ['get-link', { cardIsSecondChoice: false, card: { lacksCall: true } }],
  ])('ranks the RSVP card against Join of the kind %s', (kind, expected) => {
    expect(stateOf({ upcoming: { meetingIsOpen: true, join: { kind } } })).toMatchObject({
      ...expected,
      cardComesLast: false,
    })
  })
})

describe('after the event', () => {
  const past = { past: true, upcoming: null }

  it('has no shortcut, and starts with the summary', () => {
    expect(stateOf(past)).toMatchObject({ shortcut: null, summaryComesFirst: true })
  })
})

describe('roles', () => {
  it.each([
    ['a member', { actor: member }],
    ['a moderator', { actor: member, event: { ...event, moderates: true } }],
    ['an organizer', { actor: organizer }],
  ])('lets %s take one', (_who, change) => {
    expect(stateOf(change)).toMatchObject({ mayTakeRoles: true })
  })

  it('treats an organizer as a visitor in the preview of a draft', () => {
    expect(stateOf({ actor: organizer, preview: {} })).toMatchObject({
      card: { member: null },
      mayTakeRoles: false,
    })
  })
})
