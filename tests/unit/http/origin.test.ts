import { expect, it } from 'vitest'
import { ownOrigins, passesOriginCheck } from '#lib/http/origin-check'

const site = 'https://meet.example.org'
const check = (origin: string | null, fetchSite: string | null) => {
  const headers: Record<string, string | null> = { origin, 'sec-fetch-site': fetchSite }
  return passesOriginCheck((name) => headers[name] ?? null, [site])
}

it.each<[string | null, string | null, boolean]>([
  // From our own pages.
  [site, 'same-origin', true],
  [site, null, true],
  [null, 'same-origin', true],
  ['null', 'same-origin', true],
  // From the address bar or a bookmark.
  [null, 'none', true],
  // Not from a browser.
  [null, null, true],
  // From other sites, whatever the other header says.
  ['https://evil.example', 'cross-site', false],
  ['https://evil.example', 'same-origin', false],
  ['https://evil.example', null, false],
  ['http://meet.example.org', null, false],
  ['https://meet.example.org.evil.example', null, false],
  ['https://meet.example.org:8443', null, false],
  [null, 'cross-site', false],
  [null, 'same-site', false],
  [null, 'something-new', false],
  // An opaque origin (sandbox, data:, no-referrer) without proof that the page is ours.
  ['null', null, false],
  ['null', 'none', false],
  ['null', 'cross-site', false],
  ['', null, false],
])('Origin %j, Sec-Fetch-Site %j: %s', (origin, fetchSite, own) => expect(check(origin, fetchSite)).toBe(own))

it("accepts the configured origin in production, and the request's own host in local mode", () => {
  expect(ownOrigins('production', site, 'evil.example')).toEqual([site])
  expect(ownOrigins('local', site, '127.0.0.1:3000')).toEqual(['http://127.0.0.1:3000'])
  expect(ownOrigins('local', site, null)).toEqual([])
})
