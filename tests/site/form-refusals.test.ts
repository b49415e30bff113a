import { expect, test } from 'vitest'
import { siteUrl } from '#tests/site/support/shared-site'

const form = 'application/x-www-form-urlencoded'

test.each([
  ['an unknown event', '/api/events/no.such_event/rsvps', {}, 404],
  ['an impossible slug', '/api/events/a%20b/rsvps', {}, 404],
  ['an unknown route', '/api/nothing', {}, 404],
  ['a route that only reads', '/api/time', {}, 405],
  ['a route for programs', '/api/organize/events', {}, 415],
  ['a malformed address', '/api/events/%E0%A4%A/rsvps', {}, 400],
  ['multipart', '/api/subscriptions', { 'content-type': 'multipart/form-data; boundary=x' }, 415],
  ['another origin at a route', '/api/subscriptions', { origin: 'https://example.org' }, 403],
  ['another origin at a page', '/settings', { origin: 'https://example.org' }, 403],
])('a refused form ends on a page: %s', async (_what, path, more, status) => {
  const headers = { origin: siteUrl, accept: 'text/html', 'content-type': form, ...more }
  const answer = await fetch(siteUrl + path, { method: 'POST', headers, body: 'name=Ana&email=ana@example.org' })
  expect([answer.status, answer.headers.get('content-type')]).toEqual([status, 'text/html; charset=utf-8'])
  expect(await answer.text()).toContain('<h1')
})

test('a refused download ends on a page too', async () => {
  const answer = await fetch(`${siteUrl}/api/own-data`, {
    headers: { accept: 'text/html', 'sec-fetch-dest': 'document' },
  })
  expect([answer.status, answer.headers.get('content-type')]).toEqual([401, 'text/html; charset=utf-8'])
})
