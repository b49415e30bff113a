import { getFeed } from '#domains/feeds/queries'
import { toJsonFeed } from '#domains/feeds/view'
import { env } from '#lib/env'
import { feedResponse } from '#lib/http/feed-response'
import { paths } from '#lib/paths'

export function GET(request: Request): Promise<Response> {
  return feedResponse(request, async () => ({
    type: 'application/feed+json; charset=utf-8',
    text: toJsonFeed(await getFeed(), env().siteUrl + paths.jsonFeed()),
  }))
}
