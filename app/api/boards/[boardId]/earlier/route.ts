import { readEarlier } from '#lib/board/api'
import { claimOf } from '#lib/board/identity'
import { getEarlierTopics } from '#lib/board/queries-carry'
import { handle } from '#lib/http/handler/handle'

/** Open topics of earlier events, as this client may see them. */
export const GET = handle(readEarlier, async ({ request, params: { boardId } }) => {
  const earlier = await getEarlierTopics(await claimOf(request.headers.get('cookie'), boardId), boardId)
  return earlier.ok ? Response.json(earlier.value, { headers: { 'cache-control': 'no-store' } }) : earlier
})
