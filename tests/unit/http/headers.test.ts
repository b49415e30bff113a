import { expect, it } from 'vitest'
import { crossOriginOpenerPolicyOf, securityHeaders } from '#lib/http/security-headers'

it('applies HSTS to its own host only, without subdomains', () => {
  expect(new Map(securityHeaders(true)).get('Strict-Transport-Security')).toBe('max-age=63072000')
  expect(new Map(securityHeaders(false)).has('Strict-Transport-Security')).toBe(false)
})

it('has no opener policy only where the frame for other sites leads', () => {
  for (const path of ['/events', '/events/tea', '/subscribe', '/api/events/tea/rsvps', '/api/subscriptions'])
    expect(crossOriginOpenerPolicyOf(path), path).toBe('unsafe-none')
  for (const path of ['/', '/events/tea/board', '/subscribe/token', '/rsvp/token', '/organize/events', '/settings'])
    expect(crossOriginOpenerPolicyOf(path), path).toBe('same-origin')
})
