import { getUpcomingEvents } from '#domains/events/lists/queries'
import { embeddedEventCount, renderEmbedPage } from '#domains/events/lists/view-embed'
import { getSite, siteNameWithSampleSuffix } from '#domains/site/queries'
import { env } from '#lib/env'
import { feedResponse } from '#lib/http/feed-response'

/** The next events, for an iframe on another site. It is a route and not a page, so that it has no scripts. */
export function GET(request: Request): Promise<Response> {
  return feedResponse(request, async () => {
    const [site, events] = await Promise.all([getSite(), getUpcomingEvents(embeddedEventCount)])
    const named = { ...site, name: siteNameWithSampleSuffix(site) }
    const theme = new URL(request.url).searchParams.get('theme')
    return {
      type: 'text/html; charset=utf-8',
      text: renderEmbedPage(named, events, { siteUrl: env().siteUrl, theme, now: new Date() }),
    }
  })
}
