import type { APIRequestContext } from '@playwright/test'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { newProgram, siteUrl } from '#tests/site/support/shared-site'
import { askRaw } from '#tests/support/network/raw'
import { knowSite } from '#tests/support/sites/known'
import { signInByApi } from '#tests/support/sites/site'

let request: APIRequestContext
beforeAll(async () => {
  request = await newProgram()
})
afterAll(() => request.dispose())

const json = { 'content-type': 'application/json' }

/** Pages must allow inline scripts only by nonce, and must not appear in frames of other sites. */
function policyFindings(policy: string): string[] {
  const scripts = /script-src ([^;]*)/.exec(policy)?.[1] ?? /default-src ([^;]*)/.exec(policy)?.[1] ?? '*'
  const nonce = /'nonce-([A-Za-z0-9+/=]{20,})'/.test(scripts) || scripts === "'none'"
  const loose = /unsafe-inline|unsafe-eval|\*|http:|data:/.exec(scripts)
  const frame = policy.includes("frame-ancestors 'none'")
  return [...(nonce ? [] : ['no nonce']), ...(loose ? [`scripts: ${loose[0]}`] : []), ...(frame ? [] : ['frames'])]
}

test('sends the security headers with errors, redirects, files and 304 too', async () => {
  const { event, rsvpToken } = await knowSite(request)
  const page = (await askRaw(siteUrl, '/')).text
  const script = /\/_next\/static\/[^"']+\.js/.exec(page)?.[0] ?? ''
  // Or browsers would compile them again for each page.
  expect(page).not.toMatch(/<script [^>]*src=[^>]* nonce=/)
  const etag = String((await askRaw(siteUrl, script)).headers.etag)
  const asked: [number, string, Parameters<typeof askRaw>[2]?][] = [
    [200, '/'],
    [200, '/', { method: 'HEAD' }],
    [404, '/nothing'],
    [307, '/organize'],
    [308, '/events/'],
    [400, '/%E0%A4%A'],
    [405, '/', { method: 'PUT' }],
    [204, '/', { method: 'OPTIONS' }],
    [403, '/settings', { method: 'POST', headers: { origin: 'https://evil.example' }, body: '' }],
    [411, '/settings', { method: 'POST', headers: { 'transfer-encoding': 'chunked' } }],
    [421, '/', { headers: { host: 'meet.example.org' } }],
    [200, script],
    [304, script, { headers: { 'if-none-match': etag } }],
    [404, '/_next/static/none.js'],
    [200, '/favicon.ico'],
    [200, '/favicon.svg'],
    [200, '/manifest.webmanifest'],
    [200, '/picture.png'],
    [200, `/events/${event.slug}/calendar.ics`],
    [200, '/api/events'],
    [404, '/api/nothing'],
    [405, '/api/time', { method: 'POST', headers: json, body: '{}' }],
    [422, '/api/sign-in', { method: 'POST', headers: json, body: '{}' }],
    [415, '/api/sign-in', { method: 'POST', headers: { 'content-type': 'text/plain' }, body: '' }],
    [
      303,
      '/api/theme',
      { method: 'POST', headers: { 'content-type': 'application/x-www-form-urlencoded' }, body: 'theme=dark' },
    ],
    [200, `/api/boards/${event.id}/stream`],
    [200, `/rsvp/${encodeURIComponent(rsvpToken)}`],
  ]
  for (const [status, path, how] of asked) {
    const answer = await askRaw(siteUrl, path, how)
    const what = `${how?.method ?? 'GET'} ${path}`
    expect.soft(answer.status, what).toBe(status)
    expect.soft(answer.headers, what).toMatchObject({
      'x-content-type-options': 'nosniff',
      'x-frame-options': 'DENY',
      'cross-origin-opener-policy': 'same-origin',
      'cross-origin-resource-policy': expect.stringMatching(/^(same|cross)-origin$/),
      'permissions-policy': expect.stringContaining('camera=()'),
      'referrer-policy': path.startsWith('/rsvp/') ? 'same-origin' : 'strict-origin-when-cross-origin',
    })
    expect.soft(policyFindings(String(answer.headers['content-security-policy'])), what).toEqual([])
    expect.soft(answer.headers['x-powered-by'], what).toBeUndefined()
  }
})

test('forbids caching of personal responses', async () => {
  await signInByApi(request, 'organizer')
  const cookie = (await request.storageState()).cookies.map(({ name, value }) => `${name}=${value}`).join('; ')
  const { event, rsvpToken, signInToken } = await knowSite(request)
  const personal = [
    '/',
    '/settings',
    '/organize',
    '/organize/people',
    `/events/${event.slug}`,
    `/rsvp/${encodeURIComponent(rsvpToken)}`,
    `/sign-in/link/${encodeURIComponent(signInToken)}`,
    '/api/own-data',
    '/api/events',
    '/api/local/mail',
    `/api/boards/${event.id}`,
  ]
  for (const path of personal) {
    const { headers } = await askRaw(siteUrl, path, { headers: { cookie } })
    expect.soft(headers['cache-control'], path).toMatch(/no-store|private/)
  }
})

test('refuses foreign hosts, proxies and other sites in local mode', async () => {
  const { port, host } = new URL(siteUrl)
  const refused: [number, Record<string, string>][] = [
    [421, { host: 'meet.example.org' }],
    [421, { host: `mymachine.local:${port}` }],
    [421, { host: `127.0.0.1.nip.io:${port}` }],
    [421, { host: `192.0.2.7:${port}` }],
    [403, { host, 'x-forwarded-for': '127.0.0.1' }],
    [403, { host, forwarded: 'for=127.0.0.1' }],
    [403, { host, 'x-forwarded-host': host }],
    [403, { host, via: '1.1 proxy' }],
    [403, { host, 'sec-fetch-site': 'same-origin', referer: 'https://meet.example.org/' }],
  ]
  for (const path of ['/', '/local/mail', '/local/sign-in/organizer', '/api/local/mail'])
    for (const [status, headers] of refused)
      expect.soft((await askRaw(siteUrl, path, { headers })).status, `${path} ${JSON.stringify(headers)}`).toBe(status)
  const sent = { method: 'POST', headers: { ...json, 'x-forwarded-for': '192.0.2.7' }, body: '{"role":"organizer"}' }
  expect((await askRaw(siteUrl, '/api/local/sign-in', sent)).status).toBe(403)
})
