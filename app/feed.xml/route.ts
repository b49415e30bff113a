import { getFeed } from '#domains/feeds/queries'
import { toAtom } from '#domains/feeds/view'
import { env } from '#lib/env'
import { feedResponse } from '#lib/http/feed-response'
import { paths } from '#lib/paths'

/** The latest events and notes as Atom. */
export function GET(request: Request): Promise<Response> {
  return feedResponse(request, async () => ({
    type: 'application/atom+xml; charset=utf-8',
    text: toAtom(await getFeed(), env().siteUrl + paths.atomFeed()),
  }))
}
