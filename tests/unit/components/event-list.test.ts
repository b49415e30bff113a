import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { EventList } from '#components/events/event-list.tsx'
import type { EventView } from '#lib/events/view'

const day = 24 * 3600_000

it('names the year of an event that people would take for a nearer one', () => {
  const shown = (days: number) => {
    const startsAt = new Date(Date.now() + days * day).toISOString()
    const event = { id: 'e', slug: 'chat', title: 'Chat', mode: 'online', timeZone: 'UTC', capacity: null, going: 1 }
    const events = [{ ...event, startsAt, hasTime: false } as EventView]
    const html = renderToStaticMarkup(createElement(EventList, { events }))
    return html.includes(`, ${startsAt.slice(0, 4)}</time>`)
  }
  expect([30, 290, 310, 400].map(shown)).toEqual([false, false, true, true])
})

it('shows covers, and does not say that no one is going', () => {
  const cover = { url: '/pictures/1', alt: 'Cups', width: 160, height: 90 }
  const event = { id: 'e', slug: 'chat', title: 'Chat', mode: 'online', timeZone: 'UTC', capacity: null, going: 0 }
  const events = [{ ...event, cover, startsAt: new Date().toISOString() } as EventView]
  const html = renderToStaticMarkup(createElement(EventList, { events }))
  expect(html).toContain('src="/pictures/1"')
  expect(html).not.toContain('going')
})
