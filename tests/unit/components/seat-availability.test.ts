import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { SeatAvailability } from '#components/events/seat-availability.tsx'

it('states who gets a freed seat, and when, once the event is full', () => {
  const shown = (going: number, waiting = 0) =>
    renderToStaticMarkup(
      createElement(SeatAvailability, { event: { capacity: 2, going, waiting, offered: 0, pools: null } }),
    )
  const rule = /the next person on the waitlist gets it.*last day.*deadline.*2 hours before the start/
  expect(shown(2)).toMatch(rule)
  expect(shown(1, 1)).toMatch(rule)
  expect(shown(1)).not.toMatch(rule)
})
