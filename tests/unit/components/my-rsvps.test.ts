import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { UpcomingRsvps } from '#components/people/upcoming-rsvps.tsx'

const going = {
  eventId: 'e',
  slug: 'a',
  title: 'A meeting',
  startsAt: new Date('2030-01-02T10:00:00Z'),
  timeZone: 'UTC',
  state: 'going' as const,
  off: false,
}
const shown = (own: boolean, rsvps = [going]) => renderToStaticMarkup(createElement(UpcomingRsvps, { rsvps, own }))

describe('the list of upcoming RSVPs', () => {
  it("addresses the person on their own page, but not on the organizers'", () => {
    expect(shown(true)).toContain('You’re going')
    expect(shown(false)).toContain('Going')
    expect(shown(false)).not.toContain('You')
  })

  it('has the year of an event that is far ahead', () => {
    expect(shown(true, [{ ...going, startsAt: new Date('2099-01-13T10:00:00Z') }])).toContain('January 13, 2099')
  })

  it("links to the events if one's own list is empty", () => {
    expect(shown(true, [])).toContain('href="/events"')
    expect(shown(false, [])).not.toContain('href')
  })
})
