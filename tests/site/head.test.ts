import { globSync, readFileSync } from 'node:fs'
import type { APIRequestContext } from '@playwright/test'
import { DomUtils, parseDocument } from 'htmlparser2'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { newProgram, siteUrl } from '#tests/site/support/shared-site'
import { aMeeting } from '#tests/support/database/dump'
import { askRaw, speakRaw } from '#tests/support/network/raw'

// Crawlers and link previews run no scripts, so these tests read the HTML as it is sent.

let request: APIRequestContext
beforeAll(async () => {
  request = await newProgram()
})
afterAll(() => request.dispose())

type Attributes = Record<string, string>
type Page = { url: string; title: string; links: Attributes[]; metas: Attributes[] }

async function open(address: string): Promise<Page> {
  const answer = await request.get(address)
  const document = parseDocument(await answer.text())
  const all = (tag: string) => DomUtils.getElementsByTagName(tag, document)

  return {
    url: answer.url(),
    title: DomUtils.textContent(all('title').slice(0, 1)),
    links: all('link').map(({ attribs }) => attribs),
    metas: all('meta').map(({ attribs }) => attribs),
  }
}

function linksOf(page: Page, kind: string): string[] {
  return page.links.filter(({ rel }) => rel === kind).map(({ href = '' }) => href)
}

function onlyLinkOf(page: Page, kind: string): string {
  const links = linksOf(page, kind)
  expect(links, `${kind} of ${page.url}`).toHaveLength(1)
  return links[0] ?? ''
}

function metaOf(page: Page, key: string): string {
  const meta = page.metas.find(({ property, name }) => property === key || name === key)
  expect(meta, `${key} of ${page.url}`).toBeDefined()
  return meta?.content ?? ''
}

test("the manifest has the community's name, and all linked icons exist", async () => {
  const page = await open('/')
  const manifest = await (await request.get(onlyLinkOf(page, 'manifest'))).json()
  expect(manifest.name).toBe(page.title)

  const links = [...linksOf(page, 'icon'), ...linksOf(page, 'apple-touch-icon')]
  const icons = manifest.icons.map(({ src }: { src: string }) => src)
  expect(links.length).toBe(3)
  for (const address of [...links, ...icons]) {
    const answer = await request.get(address)
    expect(answer.status(), address).toBe(200)
    expect(answer.headers()['content-type'], address).toMatch(/^image\//)
  }
})

test('the site, events and notes have link previews with alternative text', async () => {
  const { slug } = await aMeeting('A picture with words')
  const seen = new Set<string>()

  for (const address of ['/', '/about', `/events/${slug}`, '/notes/2023-04-06-coffee-chat-01']) {
    const page = await open(address)
    const said = (key: string) => metaOf(page, key)
    expect([said('og:image:width'), said('og:image:height'), said('twitter:card')]).toEqual([
      '1200',
      '630',
      'summary_large_image',
    ])
    expect(said('og:image:alt')).not.toBe('')
    expect(said('description')).not.toBe('')

    const canonical = onlyLinkOf(page, 'canonical')
    expect(new URL(canonical).href).toBe(new URL(address, page.url).href)
    expect(said('og:url')).toBe(canonical)

    const picture = await request.get(said('og:image'))
    expect(picture.headers()['content-type']).toBe('image/png')
    seen.add(picture.url())
  }
  expect(seen.size).toBe(4)
})

test('a page waits for its metadata, so that the head has it, also without a user agent', async () => {
  const { slug } = await aMeeting('Metadata first')
  // Metadata is usually ready in time anyway, so look for the boundary with which Next lets it come later.
  async function mayComeLater(headers: Record<string, string>): Promise<boolean> {
    const { text } = await askRaw(siteUrl, `/events/${slug}?uncached`, { headers })
    return text.includes('Next.MetadataOutlet')
  }

  expect.soft(await mayComeLater({ 'user-agent': 'Mozilla/5.0 Firefox/140.0' }), 'a browser').toBe(false)
  expect.soft(await mayComeLater({}), 'no user agent').toBe(false)
  // Next ignores `htmlLimitedBots` for a very long user agent, which shows that the boundary still has its name.
  expect(await mayComeLater({ 'user-agent': 'x'.repeat(2000) })).toBe(true)
})

test('home names the site for search engines', async () => {
  const html = await (await request.get('/')).text()
  const [, json = ''] = /<script type="application\/ld\+json">(.*?)<\/script>/.exec(html) ?? []

  expect(JSON.parse(json)).toMatchObject({ '@type': 'WebSite', name: 'Distributed Systems Coffee Chat' })
})

test('each kind of page of the notes and the library, and About, ends with a way to a seat', async () => {
  const sitemap = await (await request.get('/sitemap.xml')).text()
  const listed = [...sitemap.matchAll(/<loc>([^<]+)/g)].map(([, url = '']) => new URL(url).pathname)
  const kinds = [
    'about',
    'notes',
    'notes/*',
    'notes/*/*',
    'resources',
    'resources/*',
    'resources/item/*',
    'tags',
    'tags/*',
  ]

  for (const kind of kinds) {
    const path = listed.find((one) => new RegExp(`^/${kind.replaceAll('*', '[^/]+')}$`).test(one))
    const document = parseDocument(await (await request.get(path ?? `no ${kind} in the sitemap`)).text())
    const last = DomUtils.getElementsByTagName('section', DomUtils.getElementsByTagName('main', document)).slice(-1)
    const links = DomUtils.getElementsByTagName('a', last).map(({ attribs }) => attribs.href)

    const isLine = ['notes/*/*', 'resources/*', 'resources/item/*'].includes(kind)
    expect(DomUtils.textContent(last), kind).toMatch(
      isLine ? /^Pull up a chair\w{3} \d/ : /^Pull up a chairA monthly Lean Coffee/,
    )
    expect(links, kind).toEqual([expect.stringMatching(/^\/events\/[^/]+#rsvp$/)])
  }
})

test.each([
  ['text/html', '', ''],
  ['text/x-component', '?_rsc', 'rsc: 1\r\n'],
])('a page is sent in one piece as %s', async (type, query, header) => {
  const { slug } = await aMeeting('In one piece')
  const headers = `Host: ${new URL(siteUrl).host}\r\nConnection: close\r\n${header}`
  const answer = await speakRaw(siteUrl, `GET /events/${slug}${query} HTTP/1.1\r\n${headers}\r\n`)

  expect(answer).toMatch(new RegExp(`^HTTP/1.1 200 .*\r\ncontent-type: ${type}`, 'is'))
  // Each chunk starts with a line that has its size, and an empty chunk ends the body.
  expect(answer.match(/\r\n[\da-f]+\r\n/g)).toHaveLength(2)
})

test('the board has few scripts, because the build merges small ones', async () => {
  const { slug } = await aMeeting('Few scripts')
  const html = await (await request.get(`/events/${slug}/board`)).text()
  const scripts = new Set(html.match(/static\/chunks\/[\w.~-]+\.js/g))

  expect(scripts.size).toBeGreaterThan(0)
  // It has 7 with `turbopackChunking` in next.config.ts, and 13 without.
  expect(scripts.size).toBeLessThanOrEqual(10)
})

test('no script has the list of public email providers', () => {
  const scripts = globSync(`${currentBuildFolder()}/static/**/*.js`)

  expect(scripts.length).toBeGreaterThan(0)
  expect(scripts.filter((file) => readFileSync(file, 'utf8').includes('hotmail.co.uk'))).toEqual([])
})
