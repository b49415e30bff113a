import { readBoard } from '#domains/board/api'
import { clearGuestCookie, readClaim } from '#domains/board/context/guest-cookie'
import { getBoard, getGuestNameToMerge } from '#domains/board/queries'
import { identifyBrowser } from '#lib/http/browser-identity'
import { handle } from '#lib/http/handler/handle-json-route'

/** The board's current state, with only what the caller may see. */
export const GET = handle(readBoard, async ({ request, params: { boardId } }) => {
  const cookies = request.headers.get('cookie')
  const claim = await readClaim(cookies, boardId)
  const board = await getBoard(claim, boardId)
  if (!board.ok) return board
  const headers = new Headers({ 'cache-control': 'no-store' })
  const { cookie } = identifyBrowser(cookies)
  if (cookie) headers.append('set-cookie', cookie)

  // After the meeting, a member may still press “That’s me”, which needs the guest's cookie.
  const isMemberOnOpenBoard = board.value.me?.guest === false && board.value.stage !== 'closed'
  const isMerged = claim.guest !== null && isMemberOnOpenBoard && (await getGuestNameToMerge(claim, boardId)) === null
  if (isMerged) headers.append('set-cookie', clearGuestCookie(boardId))

  return Response.json(board.value, { headers })
})
