import { handle } from '#lib/http/handler/handle-json-route'
import { limitTypeaheadRequests } from '#lib/http/typeahead-rate-limit'
import { search } from '#lib/search/api'
import { searchSite } from '#lib/search/queries'

export const GET = handle(search, async ({ actor, address, query }) => {
  const limited = await limitTypeaheadRequests(actor.kind === 'member' ? actor.id : null, address)
  return limited.ok ? searchSite(actor, query.q, query.page) : limited
})
