import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterAll, expect, it, vi } from 'vitest'
import { NextEventButtons } from '#components/events/next-event-buttons.tsx'
import { RsvpCard } from '#components/events/rsvp/rsvp-card.tsx'
import type { EventPageView } from '#domains/events/view'

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

// It needs Next's router, and renders nothing.
vi.mock('#components/events/event-time-watcher.tsx', () => ({ EventTimeWatcher: () => null }))

const event = (change: object) =>
  ({
    ...{ id: 'e', slug: 'chat', title: 'Chat', status: 'published', capacity: 1, going: 1, waiting: 0, mine: null },
    ...{ startsAt: '2099-01-01T18:00:00Z', timeZone: 'UTC', moderates: true, questions: [] },
    ...change,
  }) as unknown as EventPageView
const nothing = async () => undefined
const member = {
  name: 'Mo',
  email: 'mo@example.org',
  acts: { rsvp: nothing, cancel: nothing, undo: nothing },
  subscribed: false,
  nameChoice: null,
  link: null,
  roles: [],
  undo: null,
  declined: null,
}
const rest = {
  past: false,
  board: null,
  closed: false,
  draft: null,
  againDraft: null,
  sent: null,
  code: null,
  later: false,
  mailbox: null,
}

/** Every place that offers an RSVP to a member. */
const offers = {
  'the event page': (change: object) =>
    createElement(RsvpCard, { event: event(change), member, remembered: null, sentTo: null, ...rest }),
  'the top of the home page': (change: object) =>
    createElement(NextEventButtons, {
      next: event(change),
      state: event(change).mine?.state,
      withSeat: null,
      board: null,
      join: null,
    }),
}

it.each(Object.entries(offers))('%s does not offer the waitlist to a moderator of a full event', (_where, offer) => {
  const shown = (change: object) => renderToStaticMarkup(offer(change))
  expect(shown({ moderates: false })).toContain('Join the waitlist')
  expect(shown({})).not.toContain('waitlist')
  expect(shown({ going: 0 })).not.toContain('waitlist')
})
