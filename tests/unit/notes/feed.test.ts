import { expect, it } from 'vitest'
import { type FeedView, toAtom, toJsonFeed, toSitemap } from '#domains/feeds/view'

const feed: FeedView = {
  name: 'Tea & Cake',
  about: '',
  home: 'https://meet.example.org/',
  items: [
    {
      id: 'urn:uuid:1',
      url: 'https://meet.example.org/events/chat?a=1&b=2',
      title: '<b>Chat</b> "one"\u0000\u000b\ud800',
      text: 'First line\nSecond ]]> line',
      publishedAt: null,
      updatedAt: new Date('2026-12-01T10:00:00Z'),
    },
    {
      id: 'urn:uuid:1#notes',
      url: 'https://meet.example.org/notes/chat',
      title: 'Notes',
      text: '',
      publishedAt: new Date('2026-12-11T10:00:00Z'),
      updatedAt: new Date('2026-12-12T10:00:00Z'),
    },
  ],
}

it('escapes text in Atom, and drops characters that XML forbids', () => {
  const text = toAtom(feed, 'https://meet.example.org/feed.xml')
  expect(text).toContain('<title>&lt;b&gt;Chat&lt;/b&gt; &quot;one&quot;\ufffd</title>')
  expect(text).toContain('<link href="https://meet.example.org/events/chat?a=1&amp;b=2"/>')
  expect(text).toContain('Second ]]&gt; line')
  expect(text).toContain('<published>2026-12-11T10:00:00.000Z</published>')
  expect(text).toMatch(/<updated>2026-12-12T10:00:00.000Z<\/updated>\n {2}<author>/)
})

it('gives JSON Feed readers the same entries', () => {
  const json = JSON.parse(toJsonFeed(feed, 'https://meet.example.org/feed.json'))
  expect(json).toMatchObject({ version: 'https://jsonfeed.org/version/1.1', title: 'Tea & Cake' })
  expect(json.items.map(({ id }: { id: string }) => id)).toEqual(['urn:uuid:1', 'urn:uuid:1#notes'])
  expect(json.items[0]).not.toHaveProperty('date_published')
})

it('has a valid feed before there is anything to tell', () => {
  expect(toAtom({ ...feed, items: [] }, 'https://meet.example.org/feed.xml')).toContain(
    '<updated>1970-01-01T00:00:00.000Z</updated>',
  )
})

it('lists pages in the sitemap with their last change, if known', () => {
  const changedAt = new Date('2026-12-12T10:00:00Z')
  const text = toSitemap([
    { url: 'https://meet.example.org/', changedAt: null },
    { url: 'https://meet.example.org/events/chat', changedAt },
  ])
  expect(text).toContain('<url><loc>https://meet.example.org/</loc></url>')
  expect(text).toContain('<loc>https://meet.example.org/events/chat</loc><lastmod>2026-12-12T10:00:00.000Z</lastmod>')
})

it('keeps the sitemap to the 50,000 addresses that search engines accept', () => {
  const pages = Array.from({ length: 50_001 }, (_, at) => ({ url: `https://example.org/${at}`, changedAt: null }))
  expect(toSitemap(pages).match(/<url>/g)?.length).toBe(50_000)
})
