import type { Id } from '#lib/board/model/state'
import { lockEvent } from '#lib/board/store/read'
import { commandHashOf } from '#lib/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#lib/board/write/run-batch'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'

/** Clears the attendance and ratings on a board after its event was postponed. Calling it twice is safe. */
export async function clearBoardAttendance(tx: Tx, boardId: Id): Promise<void> {
  if (!(await tx.board.findUnique({ where: { id: boardId }, select: { id: true } }))) return
  await lockEvent(tx, boardId)
  const command = { type: 'clear-attendance', id: newId() } as const
  await runCommandsOnLockedBoard(tx, boardId, [], (batch) => batch.system(command, commandHashOf(command), null))
}
