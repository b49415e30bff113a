import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterAll, expect, it, vi } from 'vitest'
import { NextEventButtons } from '#components/events/next-event-buttons.tsx'
import type { EventPageView } from '#domains/events/view'

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

// It needs Next's router, and renders nothing.
vi.mock('#components/events/event-time-watcher.tsx', () => ({ EventTimeWatcher: () => null }))

const event = (day: number, going: number) =>
  ({
    ...{ id: `e${day}`, slug: `chat-${day}`, title: 'Chat', status: 'published', capacity: 2, going, waiting: 0 },
    ...{ startsAt: `2099-01-0${day}T18:00:00Z`, timeZone: 'UTC', moderates: false, mine: null },
  }) as EventPageView
const offered = (next: EventPageView, withSeat: EventPageView | null = null) => {
  const props = { next, state: undefined, withSeat, board: null, join: null }
  const html = renderToStaticMarkup(createElement(NextEventButtons, props))
  return [...html.matchAll(/href="([^"]+)"[^>]*>(Save a seat|Ask for a seat|Event details|Join the waitlist)/g)].map(
    ([, href, words]) => `${words} ${href}`,
  )
}

it('offers a seat where one is free, also at a later event, and says waitlist where none is', () => {
  expect(offered(event(1, 1))).toEqual(['Save a seat /events/chat-1#rsvp'])
  expect(offered(event(1, 2), event(3, 0))).toEqual([
    'Save a seat /events/chat-3#rsvp',
    'Join the waitlist /events/chat-1#rsvp',
  ])
  expect(offered(event(1, 2))).toEqual(['Join the waitlist /events/chat-1#rsvp'])
})

it('leads a visitor whose seat the browser remembers to their RSVP', () => {
  const props = { next: event(1, 1), state: 'going' as const, withSeat: null, board: null, join: null }
  expect(renderToStaticMarkup(createElement(NextEventButtons, props))).toMatch(
    /href="\/events\/chat-1#rsvp"[^>]*>View my RSVP/,
  )
})

it('offers no waitlist once RSVPs have closed, and promises no seat that needs approval', () => {
  expect(offered({ ...event(1, 2), rsvpsClosed: true }, { ...event(2, 0), approves: true })).toEqual([
    'Ask for a seat /events/chat-2#rsvp',
    'Event details /events/chat-1#rsvp',
  ])
})
