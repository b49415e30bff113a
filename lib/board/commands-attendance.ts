import type { Tx } from '../db/client.ts'
import { newId } from '../ids.ts'
import type { Id } from './model/state.ts'
import { lockEvent } from './store/read.ts'
import { runOnBoard } from './write/batch.ts'
import { hashOf } from './write/intake.ts'

/** Clears the attendance and ratings on a board after its event was postponed. Idempotent. */
export async function clearBoardAttendance(tx: Tx, boardId: Id): Promise<void> {
  if (!(await tx.board.findUnique({ where: { id: boardId }, select: { id: true } }))) return
  await lockEvent(tx, boardId)
  const command = { type: 'clear-attendance', id: newId() } as const
  await runOnBoard(tx, boardId, [], (ledger) => ledger.system(command, hashOf(command), null))
}
