import { commandBoard } from '#domains/board/api'
import { runBoardCommand } from '#domains/board/commands'
import { readClaim } from '#domains/board/context/guest-cookie'
import { handle } from '#lib/http/handler/handle-json-route'
import { registerRouteBypassingNext } from '#lib/http/server/routes-bypassing-next'

/** Runs a participant's command. Answers after the commit, with the board's new version. */
export const POST = handle(commandBoard, async ({ request, address, params: { boardId }, body }) =>
  runBoardCommand(await readClaim(request.headers.get('cookie'), boardId), boardId, body, address),
)

registerRouteBypassingNext(POST)
