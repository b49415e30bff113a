import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { EventSummary } from '#components/events/overview/event-summary.tsx'
import type { DeskEvent } from '#lib/events/queries'

it('counts RSVPs, and the people whom guests bring apart from them', () => {
  const shown = (people: number) => {
    const parties = [{ state: 'going', rsvps: 3, people }]
    const event = { id: 'e', slug: 'chat', mode: 'in-person', place: 'Library', moderators: [], came: null, parties }
    const props = { event: event as unknown as DeskEvent, past: false, edits: false, ratings: null }
    return renderToStaticMarkup(createElement(EventSummary, props))
  }
  expect(shown(5)).toMatch(/3 people going.*They bring.*2 people/s)
  expect(shown(3)).not.toContain('They bring')
})
