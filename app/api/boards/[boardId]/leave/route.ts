import { leaveBoard } from '#domains/board/api'
import { forgetBrowser, forgetOneAtEvent } from '#domains/people/forget-browser'
import { handle } from '#lib/http/handler/handle-json-route'

/** Handles “I’m someone else” on a board, and with `only` “Keep separate”. */
export const POST = handle(leaveBoard, async ({ request, params: { boardId }, query: { only } }) => {
  const cookies = only ? forgetOneAtEvent(only, boardId) : await forgetBrowser(request.headers.get('cookie'))

  const headers = new Headers({ 'cache-control': 'no-store' })
  for (const cookie of cookies) headers.append('set-cookie', cookie)
  return Response.json({ done: true }, { headers })
})
