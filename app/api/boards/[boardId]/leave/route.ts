import { leaveBoard } from '#lib/board/api'
import { clearGuestCookie } from '#lib/board/guest-cookie'
import { handle } from '#lib/http/handler/handle-json-route'
import { expiredInvitationCookie } from '#lib/http/invitation-cookie'

/** Handles the “Not you?” button: clears this browser's guest and seat cookies. The board doesn't change. */
export const POST = handle(leaveBoard, async ({ params: { boardId } }) => {
  const headers = new Headers({ 'cache-control': 'no-store' })
  for (const cookie of [clearGuestCookie(boardId), expiredInvitationCookie(boardId)])
    headers.append('set-cookie', cookie)
  return Response.json({ done: true }, { headers })
})
