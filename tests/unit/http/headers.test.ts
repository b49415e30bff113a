import { expect, it } from 'vitest'
import { securityHeaders } from '#lib/http/security-headers'

it('applies HSTS to its own host only, without subdomains', () => {
  expect(new Map(securityHeaders(true)).get('Strict-Transport-Security')).toBe('max-age=63072000')
  expect(new Map(securityHeaders(false)).has('Strict-Transport-Security')).toBe(false)
})
