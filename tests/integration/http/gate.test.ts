import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { signOut } from '#domains/people/commands'
import { newAccessToken } from '#lib/auth/access-token'
import type { Member } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { followSiteAccess, isSiteClosed } from '#lib/auth/site-access'
import { db } from '#lib/db/client'
import type { PageCache } from '#lib/http/cache/page-cache'
import { GatedStreams } from '#lib/http/gate/gated-streams'
import { internalRequestHeadersFor } from '#lib/http/internal-request'
import { makeRequestHandler } from '#lib/http/server/request-handler'
import { newId } from '#lib/ids'
import { hasReceivedAllNotifications } from '#lib/realtime/notify-and-listen'
import { whilePagesWait } from '#tests/integration/support/full-pool'
import { aMember } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('could not find out who may read the site')

// The real request handler on a real socket. Behind it, every address has the same secret, and /api/stream never ends.

const secret = 'Zorbing beneath Vesuvius'
let server: Server
let streams: GatedStreams
let base: string
/** What /slow waits for. */
let slowPages: PromiseWithResolvers<void>
let arrived: string[]

/** A cache is asked after the gate, and before the render queue. */
const emptyCache: Pick<PageCache, 'answer'> = {
  async answer({ url = '' }) {
    arrived.push(url)
    return false
  },
}

beforeEach(async () => {
  slowPages = Promise.withResolvers()
  arrived = []
  streams = new GatedStreams()
  const handler = makeRequestHandler(
    false,
    new Set(),
    {
      next: async (request, response) => {
        if (request.url === '/slow') await slowPages.promise

        response.setHeader('Cache-Control', 'public, max-age=31536000, s-maxage=60, immutable')
        if (request.url === '/api/stream') response.write(secret)
        else response.end(secret)
      },
    },
    { streams, cache: emptyCache as PageCache },
  )

  server = createServer(handler)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})

afterEach(async () => {
  streams.stop()
  server.closeAllConnections()
  await once(server.close(), 'close')
})

const ask = (path: string, headers: Record<string, string> = {}, body?: string) =>
  fetch(base + path, {
    redirect: 'manual',
    headers: { connection: 'close', origin: base, ...headers },
    ...(body !== undefined && { method: 'POST', body }),
  })

const statusOf = async (...request: Parameters<typeof ask>) => (await ask(...request)).status
const signedIn = async ({ sessionId }: Member) => ({ cookie: (await sessionCookie(sessionId)).split(';')[0] ?? '' })

async function withToken({ id: personId }: Member) {
  const { token, hash } = newAccessToken()
  await db().accessToken.create({ data: { id: newId(), personId, name: 'A program', hash } })
  return { authorization: `Bearer ${token}` }
}

it('changes nothing on a public site', async () => {
  const answer = await ask('/events')

  expect(await answer.text()).toBe(secret)
  expect(answer.headers.get('cache-control')).toMatch(/^public/)
})

it('leads a stranger from any page to the sign-in and back, and refuses the rest', async () => {
  await closeSite()

  const page = await ask('/a-page-of-next-year?q=caf%C3%A9&page=2')
  expect(page.status).toBe(307)
  expect(new URL(page.headers.get('location') ?? '', base).searchParams.get('to')).toBe(
    '/a-page-of-next-year?q=caf%C3%A9&page=2',
  )

  expect(await (await ask('/api/a-route-of-next-year')).json()).toMatchObject({ status: 401, code: 'members-only' })
  expect(await statusOf('/events?_rsc', { rsc: '1' })).toBe(401)
  expect(await statusOf('/pictures/1')).toBe(401)
})

it('offers the sign-in to a browser that opens a file', async () => {
  await closeSite()

  // `fetch` sets Sec-Fetch-Mode itself, but leaves Sec-Fetch-Dest alone.
  const answer = await ask('/pictures/1', { accept: 'text/html', 'sec-fetch-dest': 'document' })

  expect(answer.status).toBe(401)
  expect(await answer.text()).toContain('href="/sign-in?to=%2Fpictures%2F1"')
})

it('keeps a member’s answers out of shared caches, and has no feed for them', async () => {
  await closeSite()
  const ana = await signedIn(await aMember('Ana'))

  const answer = await ask('/pictures/1', ana)

  expect(await answer.text()).toBe(secret)
  expect(answer.headers.get('cache-control')).toBe('private, max-age=31536000, immutable')
  expect(await statusOf('/feed.xml', ana)).toBe(404)
})

it('lets a program pass with a valid access token, but not to a server action', async () => {
  await closeSite()
  const token = await withToken(await aMember('Olga', 'organizer'))

  expect([await statusOf('/api/events', token), await statusOf('/privacy', token, '')]).toEqual([200, 401])

  await db().accessToken.deleteMany()
  expect(await (await ask('/api/events', token)).json()).toMatchObject({ status: 401, code: 'bad-token' })
})

it('lets a stranger read an open page, but post to none except the setup form on this machine', async () => {
  await closeSite()

  expect(await statusOf('/privacy')).toBe(200)
  expect([await statusOf('/privacy', {}, ''), await statusOf('/welcome', {}, '')]).toEqual([401, 200])
  expect(await statusOf('/welcome', internalRequestHeadersFor({ address: '192.0.2.1', loopback: false }), '')).toBe(401)
})

it('stops a stranger who passed while the site was public, but still waits for a render', async () => {
  // Eight at a time, for two seconds each: enough to keep the queue full on a slow machine.
  const busy = Array.from({ length: 120 }, () => ask('/slow'))
  await expect.poll(() => arrived).toHaveLength(120)
  const waiting = ask('/events')
  await expect.poll(() => arrived).toContain('/events')

  await closeSite()
  slowPages.resolve()

  expect((await waiting).status).toBe(307)
  await Promise.all(busy)
})

it('lets a member’s vote pass while pages wait for the database, and still stops a stranger’s', async () => {
  await closeSite()
  const ana = await signedIn(await aMember('Ana'))
  // An old session is renewed on the way, which is a second statement.
  await db().session.updateMany({ data: { seenAt: new Date(0) } })
  const vote = (headers: Record<string, string>) => statusOf(`/api/boards/${newId()}/commands`, headers, '{}')

  expect(await whilePagesWait(() => Promise.all([vote(ana), vote({})]))).toEqual([200, 401])
})

it('also stops the site’s requests to itself', async () => {
  await closeSite()
  const inside = internalRequestHeadersFor({ address: '127.0.0.1', loopback: false })

  expect([await statusOf('/events', inside), await statusOf('/events', inside, '')]).toEqual([307, 401])
})

it('answers with the outage if the setting can’t be read, and keeps what a form sent', async () => {
  await db().$executeRaw`ALTER TABLE "Site" RENAME TO "Away"`
  onTestFinished(async () => void (await db().$executeRaw`ALTER TABLE "Away" RENAME TO "Site"`))
  const form = { accept: 'text/html', 'content-type': 'application/x-www-form-urlencoded' }

  const page = await ask('/events')
  expect([page.status, await page.text()]).toEqual([503, expect.stringContaining('We can’t reach our database.')])
  expect(await (await ask('/api/events')).json()).toMatchObject({ status: 503, code: 'unavailable' })
  expect(await (await ask('/api/offers', form, 'name=Ana+%22B%22')).text()).toContain('value="Ana &quot;B&quot;"')

  const foreign = await ask('/api/offers', { ...form, origin: 'https://elsewhere.example.org' }, 'name=Ana')
  expect(await foreign.text()).not.toContain('<form')
})

/** Opens a stream. `hasEnded` says whether the server has cut it off. */
async function openStream(headers: Record<string, string> = {}) {
  const answer = await ask('/api/stream', headers)
  expect(answer.status).toBe(200)

  let ended = false
  const end = () => {
    ended = true
  }
  answer.text().then(end, end)
  return { hasEnded: () => ended }
}

it('cuts off a stranger’s stream when the site closes, and a member’s when they sign out', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  const [anas, bos, strangers] = [
    await openStream(await signedIn(ana)),
    await openStream(await signedIn(bo)),
    await openStream(),
  ]

  await closeSite()
  await expect.poll(strangers.hasEnded).toBe(true)
  expect([anas.hasEnded(), bos.hasEnded()]).toEqual([false, false])

  await signOut(bo)
  await expect.poll(bos.hasEnded).toBe(true)
  expect(anas.hasEnded()).toBe(false)
})

it('remembers the setting until the database says that it has changed', async () => {
  onTestFinished(followSiteAccess())
  await expect.poll(hasReceivedAllNotifications).toBe(true)
  expect(await isSiteClosed()).toBe(false)

  await closeSite()
  await expect.poll(hasReceivedAllNotifications).toBe(true)
  expect(await isSiteClosed()).toBe(true)

  await db().$executeRaw`ALTER TABLE "Site" RENAME TO "Away"`
  onTestFinished(async () => void (await db().$executeRaw`ALTER TABLE "Away" RENAME TO "Site"`))
  await expect.poll(() => isSiteClosed()).toBe(true)
})
