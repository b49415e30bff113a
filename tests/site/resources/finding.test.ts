import { expect, it } from 'vitest'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { textOf } from '#tests/support/html'

const titles = (page: PlainPage) => page.findAll('main h3').map(textOf)

async function open(address: string): Promise<PlainPage> {
  const page = await aPlainPage()
  await page.goto(address)
  return page
}

function search(page: PlainPage, text: string): Promise<void> {
  page.fill('Search the library', text)
  return page.press('Find', page.find('.library-search'))
}

it('says on the first page what to read', async () => {
  const page = await open('/resources')
  expect(page.findAll('a', undefined, page.find('section', 'Start here'))).toHaveLength(3)
  expect(page.findAll('a[href^="/tags/"]', undefined, page.find('main nav', 'Tags'))).toHaveLength(7)

  const [topic] = page.findAll('h3 a', undefined, page.find('section', 'Came up at our table'))
  expect(topic?.getAttribute('href')).toMatch(/^\/notes\//)
})

it('lists the rest in pages, and a filter starts at the first again', async () => {
  const page = await open('/resources')
  await page.follow('Show more')
  expect(titles(page)).toHaveLength(24)
  await page.follow('Next page')
  expect(page.url).toBe(`${siteUrl}/resources?page=3`)

  page.select('Type', 'Papers')
  await page.press('Apply')
  expect(page.url).toBe(`${siteUrl}/resources?kind=paper&sort=recent`)
})

it('combines filters, order and search', async () => {
  const page = await open('/resources?kind=paper&tag=raft')
  page.select('Sort by', 'Title')
  await page.press('Apply')
  expect(page.url).toBe(`${siteUrl}/resources?tag=raft&kind=paper&sort=title`)
  expect(titles(page)).toContain('In Search of an Understandable Consensus Algorithm')

  await search(page, 'understandable')
  expect(page.url).toBe(`${siteUrl}/resources?kind=paper&tag=raft&sort=title&q=understandable`)
  await page.follow('Remove filter: raft')
  expect(page.url).toBe(`${siteUrl}/resources?kind=paper&sort=title&q=understandable`)
})

it('links an entry to the pages of its tags', async () => {
  const page = await open('/resources?tag=raft&kind=paper')
  await page.follow('In Search of an Understandable Consensus Algorithm')
  await page.follow('consensus')

  expect(page.text('h1')).toBe('consensus')
  expect(page.findAll('h2, h3', 'Talks')).toHaveLength(1)
})

it('finds the entry of a pasted link whatever is filtered, or offers to add it', async () => {
  const page = await open('/resources?kind=book')
  await search(page, 'Watch this: https://youtu.be/k10_trKtKNk?si=shared')
  expect(titles(page)).toEqual(['A 15-minute introduction to distributed systems'])

  await search(page, `https://example.org/new?utm_campaign=${'long'.repeat(100)}`)
  expect(page.find('a', 'Add this link').getAttribute('href')).toBe('/suggest?url=https%3A%2F%2Fexample.org%2Fnew')
})
