import { expect, it } from 'vitest'
import { callLinkHint, placeLabel } from '#domains/events/view'

it('promises the link only for an upcoming event', () => {
  const online = { mode: 'online', place: null } as const
  const hybrid = { mode: 'hybrid', place: 'The cellar' } as const
  expect(placeLabel({ ...online, status: 'published' }, false)).toBe('Online. We’ll email you the link.')
  expect(callLinkHint({ ...online, status: 'published' }, true)).toBe('The link comes by email.')
  expect(placeLabel({ ...online, status: 'cancelled' }, false)).toBe('Online')
  expect(placeLabel({ ...hybrid, status: 'cancelled' }, false)).toBe('The cellar, or online')
  expect(placeLabel({ ...online, status: 'published' }, true)).toBe('Online')
})
