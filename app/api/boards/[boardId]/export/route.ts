import { readClaim } from '#domains/board/context/guest-cookie'
import { exportBoard } from '#domains/export/api'
import { getBoardExportFile } from '#domains/export/queries'
import { downloadResponse } from '#lib/http/download-response'
import { handle } from '#lib/http/handler/handle-json-route'

/** Downloads the board as a file, with only what the caller may see. */
export const GET = handle(exportBoard, async ({ request, params: { boardId }, query }) => {
  const claim = await readClaim(request.headers.get('cookie'), boardId)
  const file = await getBoardExportFile(claim, boardId, query.format)
  if (!file.ok) return file
  const { name, type, text } = file.value
  return downloadResponse(name, type, text)
})
