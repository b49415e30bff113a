import { leaveBoard } from '#lib/board/api'
import { handle } from '#lib/http/handler/handle-json-route'
import { forgetBrowser } from '#lib/people/forget-browser'

/** Handles “I’m someone else” on a board. */
export const POST = handle(leaveBoard, async ({ request }) => {
  const headers = new Headers({ 'cache-control': 'no-store' })
  for (const cookie of await forgetBrowser(request.headers.get('cookie'))) headers.append('set-cookie', cookie)
  return Response.json({ done: true }, { headers })
})
