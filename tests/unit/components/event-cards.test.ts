import { createElement, type ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { DateTimeRow, EventDateTime } from '#components/events/event-date-time.tsx'
import { EventHostsAndGuests } from '#components/events/event-hosts-and-guests.tsx'
import { LaterEvents } from '#components/events/later-events.tsx'
import { LocationRow } from '#components/events/location-and-directions.tsx'
import { NextEvent } from '#components/events/next-event.tsx'
import { placeName } from '#components/events/place-name.ts'
import { TopicsSoFar, type TopicsView } from '#components/events/topics-so-far.tsx'
import type { TopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import type { EventView } from '#domains/events/view'
import type { SiteView } from '#domains/site/view'
import { inLanguage } from '#lib/translation/catalogs'
import { giveTranslations } from '#tests/support/translation/give-translations'

const day = 24 * 3600_000
const cover = { url: '/pictures/1', alt: 'Cups', width: 160, height: 90 }
const anEvent = (change: Partial<EventView> = {}) =>
  ({
    ...{ id: 'e', slug: 'chat', title: 'Chat', status: 'published', mode: 'online', place: null, timeZone: 'UTC' },
    ...{ startsAt: '2024-03-14T18:00:00Z', endsAt: '2024-03-14T19:00:00Z', hasTime: true, capacity: null, going: 0 },
    ...{
      overAt: '2024-03-14T19:00:00Z',
      came: null,
      cover: null,
      generatedCover: { accent: null, seed: 1 },
      ...change,
    },
  }) as EventView

const html = (element: ReactElement) => renderToStaticMarkup(element)
const text = (element: ReactElement) => html(element).replace(/<[^>]*>/g, '')
const avatars = (element: ReactElement) => [...html(element).matchAll(/data-initials="([^"]*)"/g)].map(([, one]) => one)

it('names the year of an event that people would take for a nearer one', () => {
  const shown = (days: number) => {
    const startsAt = new Date(Date.now() + days * day).toISOString()
    const list = createElement(LaterEvents, { events: [anEvent({ startsAt })] })
    return html(list).includes(`, ${startsAt.slice(0, 4)}</time>`)
  }
  expect([30, 290, 310, 400].map(shown)).toEqual([false, false, true, true])
})

it('shows covers, and does not say that no one is going', () => {
  const list = html(createElement(LaterEvents, { events: [anEvent({ cover })] }))
  expect(list).toContain('src="/pictures/1"')
  expect(list).not.toContain('going')
})

const site = { name: 'Tea', hosts: 'Inês Carvalho and Bo Li', logoVersion: null } as SiteView
const gathering = (names: string[], shown: boolean) => ({ board: null, names, showsAvatars: shown }) as TopicsAndGuests

it('gives avatars to hosts and named guests, only counts the others, and has none where avatars may not show', () => {
  const event = anEvent({ going: 5 })
  const onPage = (of: TopicsAndGuests) =>
    createElement(EventHostsAndGuests, { event, site, gathering: of, past: false })
  const onCard = (of: TopicsAndGuests) =>
    NextEvent({ event, site, gathering: of, readerZone: null, children: null }) as ReactElement
  expect(avatars(onPage(gathering(['Ana Rao'], true)))).toEqual(['IC', 'BL', 'AR', '+4'])
  expect(avatars(onCard(gathering(['Ana Rao'], true)))).toEqual(['AR', '+4'])
  expect(avatars(onCard(gathering([], true)))).toEqual([])
  expect(text(onPage(gathering([], true)))).toContain('5 going')
  for (const shown of [onPage, onCard]) expect(avatars(shown(gathering(['Ana Rao'], false)))).toEqual([])
})

it('names the hosts on the next event’s card until someone is going', () => {
  const card = (going: number) =>
    text(
      NextEvent({
        event: anEvent({ going }),
        site,
        gathering: gathering([], true),
        readerZone: null,
        children: null,
      }) as ReactElement,
    )

  expect(card(0)).toMatch(/Hosted by Inês Carvalho and Bo Li$/)
  expect(card(1)).toMatch(/Online.*1 going$/)
  expect(card(1)).not.toContain('Hosted by')
})

it('says who came to a past event, or else counts its RSVPs, and names no host', () => {
  const said = (change: Partial<EventView>) =>
    text(
      createElement(EventHostsAndGuests, { event: anEvent(change), site, gathering: gathering([], true), past: true }),
    )
  expect(said({ going: 5, came: 3 })).toBe('3 people came')
  expect(said({ going: 5 })).toBe('5 RSVPs')
  expect(said({ going: 5, status: 'cancelled' })).toBe('')
})

it('fills free places with topics of earlier events, while the board takes them', () => {
  const waiting = ['Clocks', 'Queues', 'Locks'].map((title) => ({ id: title, title }))
  const open: TopicsView = { stage: 'before', live: false, proposing: true, voting: true, secret: 0, topics: [] }
  const shown = (board: TopicsView | null, past = false) =>
    text(createElement(TopicsSoFar, { board, slug: 'chat', past, waiting, most: 3 }))
  const topics = (...titles: string[]) =>
    titles.map((title, position) => ({ id: title, title, position, votes: 0, mine: false }))
  expect(shown(null)).toMatch(/ClocksFrom an earlier event.*Queues.*Locks.*Propose a topic/)
  expect(shown({ ...open, secret: 2 })).toMatch(/Clocks.*2 topics so far/)
  expect(shown({ ...open, topics: topics('Tea', 'Naps') })).toMatch(/TeaNapsClocksFrom an earlier eventVote/)
  expect(shown({ ...open, topics: topics('A', 'B', 'C', 'D', 'E') })).toMatch(/ABCVote on topics2 more topics/)
  for (const late of [shown({ ...open, proposing: false }), shown({ ...open, stage: 'closed' }), shown(null, true)])
    expect(late).not.toContain('Clocks')
})

it('writes the day above the time, also across midnight and without a time', () => {
  const when = (change: Partial<EventView>) =>
    html(createElement(DateTimeRow, { event: anEvent(change), past: true, readerZone: null })).replace(/\s/g, ' ')
  expect(when({})).toMatch(/<strong>Thursday, March 14, 2024<\/strong>.*>6:00 – 7:00 PM UTC</)
  expect(when({ endsAt: '2024-03-15T01:00:00Z' })).toContain('>6:00 PM – Friday, March 15, 2024, 1:00 AM UTC<')
  expect(when({ hasTime: false }).replace(/<[^>]*>/g, '')).toMatch(/Thursday, March 14, 2024[, ]*$/)
})

const locationParts = (mode: EventView['mode'], place: string | null, more = {}) =>
  [
    ...html(createElement(LocationRow, { event: { mode, place }, map: false, ...more })).matchAll(
      /<(?:bdi|span class="sr-only")[^>]*>([^<]*)/g,
    ),
  ].map(([, text]) => text)

it.each([
  ['in-person', 'St. Mary’s Hall, 1 Pine St', {}, ['St. Mary’s Hall', ', ', '1 Pine St']],
  ['in-person', 'Av. Paulista, 1578', {}, ['Av. Paulista, 1578', '', '']],
  ['in-person', 'Calle Mayor, 5, Madrid', {}, ['Calle Mayor, 5', ', ', 'Madrid']],
  ['in-person', 'Back room', {}, ['Back room', '', '']],
  ['hybrid', 'Back room', {}, ['Back room', ', ', 'or online']],
  ['hybrid', 'Hall, 1 Pine St', { hint: 'Soon.' }, ['Hall', ', ', '1 Pine St, or online. Soon.']],
  ['hybrid', 'Hall, 1 Pine St', { hint: 'Soon.', past: true }, ['Hall', ', ', '1 Pine St']],
  ['online', null, { hint: 'We’ll email you the link.' }, ['Online', '. ', 'We’ll email you the link.']],
  ['in-person', null, { past: true }, ['In person', '', '']],
] as const)('sets the name of the place apart: %s, %s, %o', (mode, place, more, parts) =>
  expect(locationParts(mode, place, more)).toEqual(parts),
)

it('sets the name of the place apart in a language that has no comma before “or”', () => {
  giveTranslations('de-DE', { '{place}, or online': '{place} oder online', 'or online': 'oder online' })

  expect(inLanguage('de-DE', () => locationParts('hybrid', 'Keller'))).toEqual(['Keller', ', ', 'oder online'])
})

it('names a place without its address on a card', () => {
  expect(placeName({ mode: 'hybrid', place: 'Roasters, 1 Pine St' })).toBe('Roasters, or online')
})

it('shows only the event’s own time until the reader’s zone is known', () => {
  const event = anEvent({ timeZone: 'America/Los_Angeles' })
  expect(text(createElement(DateTimeRow, { event, readerZone: null })).trim()).toMatch(/12:00\sPM\sPT$/)
})

it.each([
  ['in-person', false],
  ['hybrid', true],
  ['online', true],
] as const)('names the zone only if people join online: %s', (mode, isNamed) => {
  const event = anEvent({ mode, timeZone: 'America/Los_Angeles' })
  const places = [
    createElement(DateTimeRow, { event, readerZone: null }),
    createElement(EventDateTime, { event }),
    createElement(LaterEvents, { events: [event] }),
  ]

  for (const place of places) expect(text(place).includes(' PT')).toBe(isNamed)
})

it('adds the reader’s time only if it differs', () => {
  const shownIn = (readerZone: string) => text(createElement(DateTimeRow, { event: anEvent(), readerZone })).trim()

  expect(shownIn('UTC')).toMatch(/7:00\sPM UTC$/)
  expect(shownIn('Europe/Berlin')).toMatch(/Your time: .* \(Berlin\)$/)
})

it('offers no map of a place that is yet to be announced', () => {
  const shown = (place: string) => html(createElement(LocationRow, { event: { mode: 'in-person', place }, map: true }))

  expect(shown('Hall, 1 Pine St')).toContain('Open the map')
  expect(shown('TBA')).not.toContain('Open the map')
})
