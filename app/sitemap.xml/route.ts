import { visitor } from '#lib/auth/actor'
import { feedResponse } from '#lib/http/feed'
import { getSitemap } from '#lib/notes/queries-feeds'
import { toSitemap } from '#lib/notes/view-feed'

// Next would make this file during the build, which knows neither the site's address nor its database.
export const dynamic = 'force-dynamic'

/** The public pages, for search engines. */
export function GET(request: Request): Promise<Response> {
  return feedResponse(request, async () => ({
    type: 'application/xml; charset=utf-8',
    text: toSitemap(await getSitemap(visitor)),
  }))
}
