import { getIsOutsider } from '#domains/site/queries'
import { visitor } from '#lib/auth/actor'
import { env } from '#lib/env'
import { feedResponse } from '#lib/http/feed-response'
import { paths } from '#lib/paths'

// Generate robots.txt per request. At build time, the site's URL and database are unknown.
export const dynamic = 'force-dynamic'

export function GET(request: Request): Promise<Response> {
  return feedResponse(request, async () => {
    // Not translated: crawlers read it.
    const lines = ['User-agent: *', ...((await getIsOutsider(visitor)) ? ['Disallow: /'] : rulesOfPublicSite())]

    return { type: 'text/plain; charset=utf-8', text: `${lines.join('\n')}\n` }
  })
}

/** Blocks crawlers from the API and Organize. Other private pages stay open, so crawlers can see their `noindex`. */
function rulesOfPublicSite(): string[] {
  // Not translated: crawlers read it.
  return ['Disallow: /api/', 'Disallow: /organize', '', `Sitemap: ${env().siteUrl}${paths.sitemap()}`]
}
