import { env } from '#lib/env'
import { feedResponse } from '#lib/http/feed-response'
import { paths } from '#lib/paths'

// Generate robots.txt per request. At build time, the site's URL and database are unknown.
export const dynamic = 'force-dynamic'

/** Blocks crawlers from the API and Organize. Other private pages stay open, so crawlers can see their `noindex`. */
export function GET(request: Request): Promise<Response> {
  // Not translated: crawlers read it.
  const lines = [
    'User-agent: *',
    'Disallow: /api/',
    'Disallow: /organize',
    '',
    `Sitemap: ${env().siteUrl}${paths.sitemap()}`,
  ]
  return feedResponse(request, async () => ({ type: 'text/plain; charset=utf-8', text: `${lines.join('\n')}\n` }))
}
