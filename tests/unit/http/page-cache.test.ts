import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { cookieName } from '#lib/auth/cookies'
import { maxCachedPages, PageCache, type PageKey, pageTtlMs } from '#lib/http/cache/page-cache'
import { useEnv } from '#tests/support/runner/env'

/** Not UTF-8, and with the nonce's letters. */
const png = Buffer.from([0x89, 0xff, 0x4e, 0x30, 0])

let server: Server
let cache: PageCache
let world: { text: string; heard: boolean; renders: PageKey[]; asked: number; hold: Promise<void> }

beforeEach(async () => {
  useEnv({})
  // No page expires unless a test says so.
  vi.spyOn(performance, 'now').mockReturnValue(1_000)
  world = { text: 'one', heard: true, renders: [], asked: 0, hold: Promise.resolve() }
  cache = new PageCache({
    caughtUp: async () => {
      world.asked += 1
      return world.heard
    },
    render: async (key) => {
      const { text } = world
      world.renders.push(key)
      await world.hold
      if (text === 'broken') throw new Error(text)
      if (key.path.endsWith('.png'))
        return { body: png, headers: { 'content-type': 'image/png', etag: `"${text}"` }, nonce: 'N0' }
      return text === 'gone'
        ? null
        : { body: Buffer.from(`kept ${text} ${key.theme} N0 N0`), headers: { link: '<a>; nonce=N0' }, nonce: 'N0' }
    },
  })
  let nonces = 0
  server = createServer(async (request, response) => {
    nonces += 1
    if (await cache.answer(request, { response, address: '', loopback: false, nonce: `n${nonces % 10}` })) return
    response.writeHead(request.url?.includes('nothing') ? 404 : 200).end('rendered')
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
})

afterEach(() => {
  vi.restoreAllMocks()
  server.closeAllConnections()
  server.close()
})

const ask = (path = '/', init: RequestInit = {}) =>
  fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, init)
const words = async (path = '/', init: RequestInit = {}) => (await (await ask(path, init)).text()).replace(/ n\d+/g, '')

it('keeps a page from its second visit on, with a new nonce in each answer', async () => {
  expect(await words()).toBe('rendered')
  const [zipped, plain] = [await ask(), await ask('/', { headers: { 'accept-encoding': 'gzip;q=0' } })]
  const seen = async (answer: Response) => [
    await answer.text(),
    answer.headers.get('link'),
    answer.headers.get('content-encoding'),
  ]
  expect(await seen(zipped)).toEqual(['kept one system n2 n2', '<a>; nonce=n2', 'gzip'])
  expect(await seen(plain)).toEqual(['kept one system n3 n3', '<a>; nonce=n3', null])
  expect(world.renders).toHaveLength(1)
})

it('keeps nothing personal, no other page, and each theme apart', async () => {
  const cookie = (name: string, value: string) => ({ headers: { cookie: `other=1; ${cookieName(name)}=${value}` } })
  const never: [string, RequestInit][] = [
    ['/', cookie('session', 'a')],
    ['/', cookie('seat-1', 'a')],
    ['/', { headers: { authorization: 'Bearer a' } }],
    ['/', { headers: { rsc: '1' } }],
    ['/', { method: 'POST' }],
    ...[
      '/?draft=a',
      '/?utm_source=a&draft=a',
      '/??utm_source=a',
      '/resources?q=tea',
      '/notes?page=2',
      '/events/tea/board',
      '/rsvp/a',
      '/events/nothing',
    ].map((path): [string, RequestInit] => [path, {}]),
  ]
  await words()
  for (const asked of [...never, ...never]) expect(await words(...asked), JSON.stringify(asked)).toBe('rendered')
  await words('/', cookie('theme', 'dark'))
  expect([await words('/', cookie('theme', 'dark')), await words()]).toEqual(['kept one dark', 'kept one system'])
})

it.each(['/', '/events', '/events/tea', '/notes', '/notes/tea', '/resources'])(
  'keeps one page for %s with any tracking parameters, and renders it without them',
  async (path) => {
    expect(await words(`${path}?fbclid=first`)).toBe('rendered')
    for (const query of ['', '?', '?utm_source=a&utm_medium=b', '?fbclid=/a?b', '?trk&mc_eid=%zz'])
      expect(await words(path + query), query).toBe('kept one system')
    expect(world.renders).toEqual([{ path, theme: 'system', loopback: false }])
  },
)

it.each(['/covers/tables/1f4fd8-7.svg', '/covers/an-event'])('keeps one copy of %s for everyone', async (path) => {
  await words(path)
  for (const cookie of ['', `${cookieName('session')}=a`, `${cookieName('theme')}=dark`])
    expect(await words(path, { headers: { cookie } })).toBe('kept one system')
  expect(world.renders).toEqual([{ path, theme: 'system', loopback: false }])
})

it.each(['/picture.png', '/embed/picture.png', '/events/tea/picture.png', '/notes/tea/picture.png'])(
  'sends the bytes of %s unchanged, or 304 until it changes',
  async (path) => {
    await words(path)
    const answer = await ask(path)
    expect([Buffer.from(await answer.arrayBuffer()), answer.headers.get('content-encoding')]).toEqual([png, null])
    const again = async () => (await ask(path, { headers: { 'if-none-match': 'W/"one"' } })).status
    expect(await again()).toBe(304)
    world.text = 'two'
    cache.invalidate()
    expect(await again()).toBe(200)
    expect(await words(`${path}?for=linkedin`)).toBe('rendered')
  },
)

it.each(['/picture.png', '/about/picture.png', '/events/tea/picture.png', '/notes/tea/picture.png'])(
  'keeps one copy of %s for all its versions, also made-up ones',
  async (path) => {
    await words(`${path}?v=first`)
    for (let version = 0; version <= maxCachedPages; version++) await words(`${path}?v=${version}`)

    expect(Buffer.from(await (await ask(`${path}?v=last`)).arrayBuffer())).toEqual(png)
    expect(world.renders).toEqual([{ path, theme: 'system', loopback: false }])
    expect(await words(`${path}?for=linkedin&v=1`)).toBe('rendered')
  },
)

it('ignores a version only for pictures', async () => {
  await words()
  expect(await words('/?v=1')).toBe('rendered')
})

it('gives no room to query strings', async () => {
  await words()
  for (let visit = 0; visit <= maxCachedPages; visit++)
    await Promise.all([words(`/?${visit}`), words(`/?gclid=${visit}`)])
  expect(await words()).toBe('kept one system')
  expect(world.renders).toHaveLength(1)
})

it('renders again after a change or some time, and serves nothing while notifications are cut', async () => {
  await words()
  await words()
  world.text = 'two'
  cache.invalidate()
  expect(await words()).toBe('kept two system')
  world.text = 'three'
  vi.spyOn(performance, 'now').mockReturnValue(performance.now() + pageTtlMs)
  expect(await words()).toBe('kept three system')
  world.heard = false
  expect(await words()).toBe('rendered')
})

it('renders a page once at a time, and gives no one a page from before a change that they may have seen', async () => {
  await words()
  const held = Promise.withResolvers<void>()
  world.hold = held.promise
  const early = [words(), words()]
  await expect.poll(() => world.asked).toBe(2)
  world.text = 'two'
  cache.invalidate()
  const late = [words(), words(), words()]
  await expect.poll(() => world.asked).toBe(5)
  expect(world.renders).toHaveLength(1)
  held.resolve()
  expect(await Promise.all([...early, ...late])).toEqual([
    ...Array(2).fill('kept one system'),
    ...Array(3).fill('kept two system'),
  ])
  expect(world.renders).toHaveLength(2)
})

it.each(['gone', 'broken', 'long'.repeat(200_000)])(
  'leaves a page to Next that is gone, broken or too long (%#)',
  async (text) => {
    await words()
    world.text = text
    expect(await words()).toBe('rendered')
  },
)

it('keeps a limited number of pages', async () => {
  for (let page = 0; page <= maxCachedPages; page++) await words(`/events/${page}`)
  expect([await words(`/events/${maxCachedPages}`), await words('/events/0')]).toEqual(['kept one system', 'rendered'])
})
