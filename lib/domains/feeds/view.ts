import { siteLanguage } from '#lib/language'
import { escapeHtml } from '#lib/text/html'

export type FeedItem = {
  /** The feed entry's permanent id (an IRI), which stays the same even if the page's URL changes. */
  id: string
  url: string
  title: string
  text: string
  /** Null for events, whose publication time is not recorded. */
  publishedAt: Date | null
  updatedAt: Date
}

export type FeedView = { name: string; about: string; home: string; items: readonly FeedItem[] }

/** Escapes text for XML, after removing the characters that XML 1.0 forbids even when escaped. */
const escapeXml = (text: string) =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters to remove
  escapeHtml(text.toWellFormed().replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, ''))

/** The time of the latest item change. Using the current time would make the feed differ on every request. */
const changedAt = ({ items }: FeedView) =>
  new Date(Math.max(0, ...items.map(({ updatedAt }) => updatedAt.getTime()))).toISOString()

/** Formats the feed as Atom (RFC 4287). `self` is the feed's own URL. */
export function toAtom(feed: FeedView, self: string): string {
  const entries = feed.items.map(
    ({ id, url, title, text, publishedAt, updatedAt }) => `  <entry>
    <id>${escapeXml(id)}</id>
    <title>${escapeXml(title)}</title>
    <link href="${escapeXml(url)}"/>
${publishedAt ? `    <published>${publishedAt.toISOString()}</published>\n` : ''}    <updated>${updatedAt.toISOString()}</updated>
    <summary>${escapeXml(text)}</summary>
  </entry>
`,
  )
  return `<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="${siteLanguage()}">
  <id>${escapeXml(self)}</id>
  <title>${escapeXml(feed.name)}</title>
${feed.about ? `  <subtitle>${escapeXml(feed.about)}</subtitle>\n` : ''}  <link rel="self" type="application/atom+xml" href="${escapeXml(self)}"/>
  <link href="${escapeXml(feed.home)}"/>
  <updated>${changedAt(feed)}</updated>
  <author><name>${escapeXml(feed.name)}</name></author>
${entries.join('')}</feed>
`
}

/** Formats the feed as JSON Feed 1.1. `self` is the feed's own URL. */
export function toJsonFeed(feed: FeedView, self: string): string {
  const items = feed.items.map(({ id, url, title, text, publishedAt, updatedAt }) => ({
    id,
    url,
    title,
    content_text: text,
    ...(publishedAt && { date_published: publishedAt.toISOString() }),
    date_modified: updatedAt.toISOString(),
  }))
  return JSON.stringify({
    version: 'https://jsonfeed.org/version/1.1',
    title: feed.name,
    ...(feed.about && { description: feed.about }),
    home_page_url: feed.home,
    feed_url: self,
    language: siteLanguage(),
    authors: [{ name: feed.name }],
    items,
  })
}

export type SitemapPage = { url: string; changedAt: Date | null }

/** The most URLs that the sitemap protocol allows in one file. */
const maxSitemapUrls = 50_000

/** Formats the sitemap as XML (sitemaps.org). Pages beyond the protocol's limit are left out. */
export function toSitemap(pages: readonly SitemapPage[]): string {
  const entries = pages.slice(0, maxSitemapUrls).map(({ url, changedAt: at }) => {
    const changed = at ? `<lastmod>${at.toISOString()}</lastmod>` : ''
    return `  <url><loc>${escapeXml(url)}</loc>${changed}</url>\n`
  })
  return `<?xml version="1.0" encoding="utf-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${entries.join('')}</urlset>
`
}
