import { readSessionAndGuestCookies } from '#lib/board/guest-cookie'
import { handle } from '#lib/http/handler/handle-json-route'
import { limitTypeaheadRequests } from '#lib/http/typeahead-rate-limit'
import { findSimilarTopics } from '#lib/notes/api'
import { getSimilarTopics } from '#lib/notes/queries-similar-topics'

export const GET = handle(findSimilarTopics, async ({ actor, request, address, params: { boardId }, query }) => {
  const { sessionId, guest } = await readSessionAndGuestCookies(request.headers.get('cookie'), boardId)
  const limited = await limitTypeaheadRequests(sessionId ?? guest, address)
  return limited.ok ? getSimilarTopics(actor, boardId, query.q) : limited
})
