import { getSitemap } from '#domains/feeds/queries'
import { toSitemap } from '#domains/feeds/view'
import { feedResponse } from '#lib/http/feed-response'

// Generate the sitemap per request. At build time, the site's URL and database are unknown.
export const dynamic = 'force-dynamic'

export function GET(request: Request): Promise<Response> {
  return feedResponse(request, async () => ({
    type: 'application/xml; charset=utf-8',
    text: toSitemap(await getSitemap()),
  }))
}
