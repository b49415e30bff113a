import { expect, test } from 'vitest'
import { siteUrl } from '#tests/site/support/shared-site'
import { aMeeting } from '#tests/support/database/dump'
import { askRaw, speakRaw } from '#tests/support/network/raw'
import { actionIds } from '#tests/support/roles/ask'

// Requests must not block their connection for later ones.

const base = new URL(siteUrl)

test('refuses HTTP/1.0 in local mode', async () => {
  expect(await speakRaw(base.href, `GET / HTTP/1.0\r\nHost: ${base.host}\r\n\r\n`)).toMatch(
    /^HTTP\/1\.1 403 [\s\S]*HTTP\/1\.0/,
  )
})

test('handles upgrade requests like normal ones and keeps no connection open', async () => {
  const wish = (host: string) =>
    `GET /api/time HTTP/1.1\r\nHost: ${host}\r\nConnection: Upgrade, close\r\nUpgrade: websocket\r\n\r\n`
  expect(await speakRaw(base.href, wish('attacker.example'))).toMatch(/^HTTP\/1\.1 421 /)
  expect(await speakRaw(base.href, wish(base.host))).toMatch(/^HTTP\/1\.1 200 /)
  expect(await speakRaw(base.href, `CONNECT ${base.host} HTTP/1.1\r\nHost: ${base.host}\r\n\r\n`)).not.toMatch(
    /HTTP\S+ 200/,
  )
})

test('does not offer the image optimizer, which could request endless streams', async () => {
  const event = await aMeeting('A stream that nobody reads')
  const url = encodeURIComponent(`/api/boards/${event.id}/stream`)
  const answers = [
    ['/_next/image', 404],
    ['/_next//image', 404],
    ['/_next\\image', 404],
    // A path with dot segments is refused before it is resolved.
    ['/x/../_next/image', 400],
  ] as const
  for (const [address, status] of answers)
    expect(await askRaw(base.href, `${address}?url=${url}&w=64&q=75`), address).toMatchObject({ status })
})

test('does not let an unread body block the next request on the connection', async () => {
  const head = (path: string, headers: Record<string, string>) =>
    [
      `POST ${path} HTTP/1.1`,
      `Host: ${base.host}`,
      ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ]
      .join('\r\n')
      .concat('\r\n\r\n')
  const json = 'x'.repeat(200_000)
  const chunked = { 'content-type': 'application/json', 'transfer-encoding': 'chunked' }
  const chunks = `${json.length.toString(16)}\r\n${json}\r\n0\r\n\r\n`
  expect(await speakRaw(base.href, head('/api/sign-in', chunked) + chunks)).toMatch(
    /^HTTP\/1\.1 413 [\s\S]*body-too-large/,
  )

  const field = (name: string, value: string) =>
    `--x\r\nContent-Disposition: form-data; name="${name}"\r\n\r\n${value}\r\n`
  const form = `${field('0', '["$Q1"]')}${field('1', JSON.stringify(Array(450_000).fill(1)))}--x--\r\n`
  const length = {
    'content-type': 'multipart/form-data; boundary=x',
    'content-length': String(form.length),
    'next-action': actionIds().get('(account)/settings/actions.ts leaveEverywhere') ?? '',
  }
  expect(await speakRaw(base.href, head('/settings', length) + form)).toMatch(/^HTTP\/1\.1 400 /)
})
