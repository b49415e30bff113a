import { expect, it } from 'vitest'
import { hrefOf } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'

it('says when no result has every word', async () => {
  const page = await aPlainPage()

  await page.goto('/search?q=sluggish+tail+latency')

  expect(page.text('main')).toContain('No exact match.')
  expect(page.text('main')).toContain('Doesn’t match: sluggish')
})

it('leads from a half-remembered paper to its page, and from there to its discussion', async () => {
  const page = await aPlainPage()

  await page.goto('/search?q=that+paper+somebody+mentioned+in+spring')
  await page.follow('The Tail at Scale', page.findAll('main h2')[0])

  expect(hrefOf(page, 'Tail latency')).toBe('/notes/sample-slow-requests/tail-latency')
})

it('offers a wider search when a filter leaves no results', async () => {
  const page = await aPlainPage()

  await page.goto('/search?q=ddia+kind:video')
  await page.follow('ddia')

  expect(page.findAll('main a', 'Designing Data-Intensive Applications')).toHaveLength(1)
})

it('offers tags and the next board when nothing is found', async () => {
  const page = await aPlainPage()

  await page.goto('/search?q=xylophone')

  expect(hrefOf(page, 'consensus')).toBe('/tags/consensus')
  expect(hrefOf(page, 'Propose it as a topic')).toMatch(/\/board\?idea=xylophone#propose$/)
})

it('searches the library, and keeps the search for a type', async () => {
  const page = await aPlainPage()
  await page.goto('/resources')

  page.fill('Search the library', 'raft')
  await page.press('Find')
  expect(page.findAll('main a', 'Raft Consensus Algorithm')).toHaveLength(1)
  expect(page.text('main')).not.toContain('Chaos Monkey')

  page.select('Type', 'Papers')
  await page.press('Apply')
  expect(page.url).toBe(`${siteUrl}/resources?q=raft&kind=paper&sort=recent`)
  expect(page.text('main')).toContain('In Search of an Understandable Consensus Algorithm')
  expect(page.text('main')).not.toContain('Raft Consensus Algorithm')
})
