import { readEarlier } from '#domains/board/api'
import { readClaim } from '#domains/board/context/guest-cookie'
import { getEarlierTopics } from '#domains/board/queries-carry-over'
import { handle } from '#lib/http/handler/handle-json-route'

/** The topics left open at earlier events, limited to those that the caller may see. */
export const GET = handle(readEarlier, async ({ request, params: { boardId } }) => {
  const earlier = await getEarlierTopics(await readClaim(request.headers.get('cookie'), boardId), boardId)
  return earlier.ok ? Response.json(earlier.value, { headers: { 'cache-control': 'no-store' } }) : earlier
})
