import { readClaim, senderKeyOf } from '#domains/board/context/guest-cookie'
import { findSimilarTopics } from '#domains/notes/topics/api-similar-topics'
import { getSimilarTopics } from '#domains/notes/topics/queries-similar-topics'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitTypeaheadRequests } from '#lib/http/typeahead-rate-limit'

export const GET = handle(findSimilarTopics, async ({ actor, request, address, params: { boardId }, query }) => {
  const claim = await readClaim(request.headers.get('cookie'), boardId)
  const limited = await limitTypeaheadRequests(senderKeyOf(claim), address)
  return limited.ok ? getSimilarTopics(actor, boardId, query.q) : limited
})
