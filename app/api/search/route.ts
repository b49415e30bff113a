import { search } from '#domains/search/api'
import { searchSite } from '#domains/search/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitTypeaheadRequests } from '#lib/http/typeahead-rate-limit'

export const GET = handle(search, async ({ actor, address, query }) => {
  const limited = await limitTypeaheadRequests(actor.kind === 'member' ? actor.id : null, address)
  return limited.ok ? searchSite(actor, query.q, query.page) : limited
})
