import { expect, it } from 'vitest'
import { resolveHost } from '#lib/http/outgoing/dns'
import { fetchExternalPage } from '#lib/http/outgoing/fetch-external-page'
import { aNameServer } from '#tests/support/network/name-server'
import { aWebServer, onlyLoopback } from '#tests/support/network/web-pages'

const redirectTo = (location: string) => aWebServer((_, response) => response.writeHead(302, { location }).end())

/** Every name leads to this machine. */
async function withNames() {
  const { servers } = await aNameServer(() => '127.0.0.1')
  return { ...onlyLoopback, resolve: (name: string) => resolveHost(name, { servers, timeoutMs: 60_000 }) }
}

it('reads a page, also after a relative redirect', async () => {
  const { url, asked } = await aWebServer((request, response) =>
    request.url === '/old' ? response.writeHead(301, { location: 'new?a=1' }).end() : response.end('Here'),
  )
  const { status, body } = await fetchExternalPage(`${url}/old`, onlyLoopback)
  expect([status, String(body), asked]).toEqual([200, 'Here', ['/old', '/new?a=1']])
})

it('does not connect to this machine, by address or by name', async () => {
  const { url, asked } = await aWebServer((_, response) => response.end())
  for (const each of [url, url.replace('127.0.0.1', 'localhost')])
    await expect(fetchExternalPage(each)).rejects.toMatchObject({ code: 'NOT_PUBLIC' })
  expect(asked).toEqual([])
})

it.each(['127.0.0.1', 'localhost', 'inner.example.org'])(
  'asks the guard again after a redirect to %s',
  async (host) => {
    const inner = await aWebServer((_, response) => response.end('Private'))
    const outer = await redirectTo(inner.url.replace('127.0.0.1', host))
    const onlyTheFirst = () => outer.asked.length === 0
    const reach = { ...(await withNames()), allows: onlyTheFirst }
    await expect(fetchExternalPage(outer.url, reach)).rejects.toMatchObject({ code: 'NOT_PUBLIC' })
    expect([outer.asked, inner.asked]).toEqual([['/'], []])
  },
)

it.each([
  ['/', 21],
  ['data:text/html,Hello', 1],
  ['http://', 1],
])('gives up on a redirect to %s', async (location, requests) => {
  const { url, asked } = await redirectTo(location)
  await expect(fetchExternalPage(url, onlyLoopback)).rejects.toMatchObject({ code: 'BAD_REDIRECT' })
  expect(asked).toHaveLength(requests)
})

it('stops reading a page after 1 MB, and reads nothing of other files', async () => {
  const { url } = await aWebServer((request, response) => {
    if (request.url === '/file') response.setHeader('content-type', 'application/pdf')
    // It never ends.
    response.write('x'.repeat(1_500_000))
  })
  expect((await fetchExternalPage(url, onlyLoopback)).body.length).toBe(1_000_000)
  expect((await fetchExternalPage(`${url}/file`, onlyLoopback)).body.length).toBe(0)
})

it.each(['/silent', '/unfinished'])('gives up on a page that is %s', async (path) => {
  const { url } = await aWebServer((request, response) => request.url === '/unfinished' && response.write('<title>'))
  await expect(fetchExternalPage(url + path, { ...onlyLoopback, timeoutMs: 100 })).rejects.toMatchObject({
    code: 'ETIMEDOUT',
  })
})

it('reads a page with large headers', async () => {
  const { url } = await aWebServer((_, response) => response.writeHead(200, { link: 'x'.repeat(100_000) }).end())
  expect((await fetchExternalPage(url, onlyLoopback)).status).toBe(200)
})

it.each([
  ['utf8', '/caf%C3%A9'],
  ['latin1', '/caf%E9'],
] as const)('follows a Location in raw %s', async (encoding, path) => {
  const { url, asked } = await aWebServer(({ url, socket }, response) =>
    url === '/' ? socket.end('HTTP/1.1 302 Found\r\nLocation: /café\r\n\r\n', encoding) : response.end(),
  )
  await fetchExternalPage(url, onlyLoopback)
  expect(asked).toEqual(['/', path])
})

it('returns cookies along the redirects, to the hosts that they are for', async () => {
  const hosts = ['www.site.example.org', 'www.site.example.org', 'id.site.example.org', 'other-site.example.org']
  const cookies: unknown[] = []
  const { url } = await aWebServer(({ headers, socket }, response) => {
    const next = hosts[cookies.push(headers.cookie)]
    const set = ['own=1; Path=/', 'wide=2; Domain=.Site.example.org', 'foreign=3; Domain=other-site.example.org']
    if (cookies.length === 1) response.setHeader('set-cookie', set)
    response.writeHead(next ? 302 : 200, { location: `http://${next}:${socket.localPort}/` }).end()
  })
  await fetchExternalPage(url.replace('127.0.0.1', 'www.site.example.org'), await withNames())
  expect(cookies).toEqual([undefined, 'own=1; wide=2', 'wide=2', undefined])
})
