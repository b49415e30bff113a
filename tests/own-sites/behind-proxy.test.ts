import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { type IncomingMessage, request as plainRequest } from 'node:http'
import { connect as connectHttp2 } from 'node:http2'
import { request } from 'node:https'
import { tmpdir } from 'node:os'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { newId } from '#lib/ids'
import { findNginx, type Nginx, startNginx } from '#tests/own-sites/support/nginx'
import { asMultipart } from '#tests/support/mail/inbound'
import { type SmtpServer, startSmtp } from '#tests/support/mail/smtp'
import { freePort } from '#tests/support/network/ports'
import { askRaw } from '#tests/support/network/raw'
import { needs } from '#tests/support/runner/needs'
import { OwnSite } from '#tests/support/sites/own-site'

// A site in production mode, with an https address.

type Answer = { status: number; headers: IncomingMessage['headers']; text: string }
type Proxy = { port: number; ca: string }
type Sent = { method?: string; headers?: Record<string, string>; body?: string; from?: string; to?: Proxy }

const program = await findNginx()
const inboundSecret = 'a-secret-of-the-provider'
let nginx: Nginx
let smtp: SmtpServer
let site: OwnSite
let http = 0
let https = 0
let boardId = ''

beforeAll(async () => {
  http = await freePort()
  https = await freePort()
  smtp = await startSmtp()
  site = await OwnSite.startMigrated('https', () => ({
    SITE_URL: `https://127.0.0.1:${https}`,
    TRUST_PROXY: '127.0.0.1',
    NEXTAUTH_SECRET: 'a-key-of-the-test-that-is-long-enough',
    MAIL_URL: smtp.url,
    MAIL_FROM: 'hello@example.org',
    ORGANIZER_EMAIL: 'olga@example.org',
    MAIL_INBOUND_SECRET: inboundSecret,
  }))
})

afterAll(async () => {
  await site?.remove()
  await smtp?.close()
})

describe('the site, asked as by a proxy', () => {
  /** Gets a path, or posts `sent` as JSON. */
  function forward(path: string, sent?: object): Promise<Answer> {
    const headers = { host: `127.0.0.1:${https}`, 'x-forwarded-for': '192.0.2.7', 'x-forwarded-proto': 'https' }
    if (!sent) return askRaw(site.url, path, { headers })

    const body = JSON.stringify(sent)
    return askRaw(site.url, path, { method: 'POST', headers: { ...headers, 'content-type': 'application/json' }, body })
  }

  test('tells browsers to use https only', async () => {
    const { headers } = await forward('/')

    expect(headers['strict-transport-security']).toMatch(/max-age=\d{8}/)
    expect(headers['content-security-policy']).toContain('upgrade-insecure-requests')
  })

  test('hides local mode', async () => {
    for (const path of ['/local/mail', '/local/sign-in/organizer', '/local/empty', '/api/local/mail'])
      expect((await forward(path)).status, path).toBe(404)
    expect((await forward('/api/local/sign-in', { role: 'organizer' })).status).toBe(404)
  })

  test('signs in by a link that stays private, with Secure, host-only cookies', async () => {
    const asked = await forward('/api/sign-in', { email: 'olga@example.org' })
    expect(asked.status).toBe(202)

    const link = new RegExp(`https://127\\.0\\.0\\.1:${https}/sign-in/link/([\\w.%-]+)`)
    const tokenInMail = () => link.exec(smtp.messages.join().replaceAll('=\r\n', '').replaceAll('=3D', '='))?.[1]
    await expect.poll(tokenInMail).toBeDefined()
    const token = tokenInMail() ?? ''

    const shown = await forward(`/sign-in/link/${token}`)
    expect(shown.headers).toMatchObject({ 'x-robots-tag': 'noindex', 'referrer-policy': 'same-origin' })
    expect(shown.headers['cache-control']).toContain('no-store')

    const entered = await forward('/api/sign-in/link', { token: decodeURIComponent(token), name: 'Olga' })
    expect(entered.status).toBe(200)
    const lines = [asked, entered].flatMap(({ headers }) => headers['set-cookie'] ?? [])
    expect(lines.length).toBeGreaterThanOrEqual(2)
    for (const line of lines) {
      expect(line).toMatch(/^__Host-quorum-/)
      for (const flag of ['Path=/', 'HttpOnly', 'SameSite=Lax', 'Secure']) expect(line.split('; ')).toContain(flag)
      expect(line).not.toMatch(/domain/i)
    }
  })
})

/** Sends a request to nginx from a different address than nginx's own. */
function open(
  path: string,
  { method = 'GET', headers = {}, body, from = '127.0.0.2', to = { port: https, ca: nginx.certificate } }: Sent = {},
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', ...to, localAddress: from, agent: false as const }
    request({ ...options, path, method, headers }, resolve)
      .on('error', reject)
      .end(body)
  })
}

async function ask(path: string, sent: Sent = {}): Promise<Answer> {
  const answer = await open(path, sent)
  let text = ''
  for await (const part of answer.setEncoding('utf8')) text += part
  return { status: answer.statusCode ?? 0, headers: answer.headers, text }
}

const join = (name: string, headers: Record<string, string> = {}, from = '127.0.0.2') =>
  ask(`/api/boards/${boardId}/participants`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify({ id: newId(), name }),
    from,
  })

describe('nginx with the example configuration', needs('nginx', program), () => {
  beforeAll(async () => {
    nginx = await startNginx(program ?? '', { http, https, sites: [site.port] })
    boardId = (await site.meeting('Tea')).id
    await vi.waitFor(async () => expect((await ask('/api/health')).status).toBe(200), { timeout: 15_000 })
  })

  afterAll(() => nginx?.stop())

  test('delivers a stream frame by frame, also over HTTP/2', async () => {
    const stream = (await open(`/api/boards/${boardId}/stream`)).setEncoding('utf8')
    expect(stream.statusCode).toBe(200)
    let heard = ''
    let joined = false
    for await (const part of stream) {
      heard += part
      if (!joined && heard.includes('event: presence')) {
        joined = true
        expect((await join('Grace')).status).toBe(200)
      }
      // Without this frame the stream would never end, and the test would time out.
      if (heard.includes('event: patch')) break
    }
    stream.destroy()
    const session = connectHttp2(`https://127.0.0.1:${https}`, { ca: nginx.certificate })
    const status = await new Promise((resolve, reject) => {
      session.on('error', reject)
      session
        .request({ ':path': '/about' })
        .on('response', (headers) => resolve(headers[':status']))
        .end()
    })
    expect([session.alpnProtocol, status]).toEqual(['h2', 200])
    session.destroy()
  })

  test('passes the real client address, whatever headers the client sends', async () => {
    const counted = async () => (await site.rows(`SELECT 1 FROM "RateLimit" WHERE key LIKE 'join:%'`)).length
    await join('Ada')
    const before = await counted()
    await join('Ada', { 'x-forwarded-for': '203.0.113.9' })
    await join('Ada', { 'x-forwarded-for': '203.0.113.10', forwarded: 'for=203.0.113.11', 'x-real-ip': '203.0.113.12' })
    expect(await counted()).toBe(before)
    await join('Ada', {}, '127.0.0.3')
    expect(await counted()).toBe(before + 1)
    // The client must not count as this machine either, which alone gets the details.
    await expect.poll(async () => JSON.parse((await ask('/api/health')).text)).toEqual({ status: 'ok' })
  })

  test('sends HSTS and Secure cookies, and redirects http to https', async () => {
    const home = await ask('/')
    expect(home.status).toBe(200)
    expect(home.headers['strict-transport-security']).toMatch(/max-age=63072000/)
    expect(home.headers.server).toBe('nginx')
    const cookies = (await join('Zoë')).headers['set-cookie'] ?? []
    expect(cookies.length).toBeGreaterThan(0)
    for (const cookie of cookies) expect(cookie).toMatch(/^__Host-.*; Path=\/;.*; Secure/i)
    // With any Host header: our redirect must not lead to another site.
    for (const host of [`127.0.0.1:${http}`, 'elsewhere.example.org']) {
      const led = await new Promise<IncomingMessage>((resolve, reject) => {
        plainRequest({ host: '127.0.0.1', port: http, path: '/events?when=past', headers: { host } }, resolve)
          .on('error', reject)
          .end()
      })
      led.resume()
      expect([led.statusCode, led.headers.location]).toEqual([308, `https://127.0.0.1:${https}/events?when=past`])
    }
  })

  test('logs no secret link while the site is down, or nginx can’t write to its disk', async () => {
    const folder = mkdtempSync(`${tmpdir()}/quorum-nginx-log-`)
    const log = openSync(`${folder}/error.log`, 'w')
    const ports = { http: await freePort(), https: await freePort(), sites: [await freePort()] }
    const alone = await startNginx(program ?? '', ports, log)
    onTestFinished(async () => {
      await alone.stop()
      closeSync(log)
      rmSync(folder, { recursive: true })
    })
    const sent = { to: { port: ports.https, ca: alone.certificate }, headers: { referer: '/notes/tea?key=secretword' } }
    const statusOf = async (more: Sent = {}) => (await ask('/rsvp/secretword', { ...sent, ...more })).status

    await expect.poll(() => statusOf().catch(() => 0)).toBe(502)
    rmSync(`${alone.folder}/temp`, { recursive: true })
    expect(await statusOf({ method: 'POST', body: 'x'.repeat(20_000) })).toBe(500)

    expect(readFileSync(`${folder}/error.log`, 'utf8')).not.toContain('secretword')
  })

  test('refuses bodies that are too large', async () => {
    const path = `/api/boards/${boardId}/participants`
    const sent = (bytes: number) => ({
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '"'.padEnd(bytes, 'x'),
    })
    const large = await ask(path, sent(1_500_000))
    expect([large.status, large.headers['content-type']]).toEqual([413, 'application/problem+json'])
    expect((await ask(path, sent(2_500_000)).catch(() => ({ status: 413 }))).status).toBe(413)
  })

  test.each(['/api/mail/inbound', '/api/mail/inbound/mime'])(
    'takes an email in a multipart form at %s',
    async (path) => {
      const { body, type } = asMultipart({ 'body-mime': 'From: ana@example.org\r\n\r\n'.padEnd(3 * 1024 * 1024, 'x') })
      const headers = { authorization: `Basic ${btoa(`any:${inboundSecret}`)}`, 'content-type': type }
      const answer = await ask(path, { method: 'POST', headers, body })
      expect([answer.status, answer.text]).toEqual([200, '{"done":"ignored"}'])
    },
  )

  test('takes an email of 30 MB that the mail provider passes on', async () => {
    const headers = { authorization: `Bearer ${inboundSecret}`, 'content-type': 'message/rfc822' }
    const body = 'From: ana@example.org\r\n\r\n'.padEnd(30 * 1024 * 1024, 'x')
    const answer = await ask('/api/mail/inbound', { method: 'POST', headers, body })
    expect([answer.status, answer.text]).toEqual([200, '{"done":"ignored"}'])
  })
})
