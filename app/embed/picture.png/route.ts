import { linkPreviewResponse } from '#app/draw-preview'
import { eventPreviewContent, sitePreviewContent } from '#components/events/link-preview-content.ts'
import { visitor } from '#lib/auth/actor'
import { getNextEvent } from '#lib/events/queries'
import { unexpectedErrorResponse } from '#lib/http/handler/handle'
import { getSite } from '#lib/site/queries'

/** The picture of the next event for a README, or that of the site if none is planned. */
export async function GET(request: Request): Promise<Response> {
  try {
    const [site, next] = await Promise.all([getSite(visitor), getNextEvent(visitor)])
    const answer = await linkPreviewResponse(
      request,
      next ? eventPreviewContent(next, site, false) : sitePreviewContent(site, null),
      next,
    )
    // GitHub's image proxy asks again only if it is told `no-cache`. The ETag keeps that cheap.
    if (answer.headers.has('etag')) answer.headers.set('cache-control', 'no-cache')
    return answer
  } catch (error) {
    return unexpectedErrorResponse(error)
  }
}
