import type { Id } from '#domains/board/model/state'
import { refuseNoSuchBoard } from '#domains/board/write/access-refusals'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { ok, type Result } from '#lib/result'

/** Adds imported topics to an event's board. If one is refused, the caller must roll back the transaction. */
export async function importTopics(
  tx: Tx,
  eventId: Id,
  topics: readonly { title: string; details: string; interest: number }[],
): Promise<Result<null>> {
  await createBoardIfMissing(tx, eventId, true)
  const done = await runCommandsOnLockedBoard(tx, eventId, [], (batch): Result<null> => {
    for (const topic of topics) {
      const command = { type: 'import-topic' as const, id: newId(), ...topic }
      const added = batch.system(command, commandHashOf({ id: command.id }), null)
      if (!added.ok) return added
    }
    return ok(null)
  })
  return done ?? refuseNoSuchBoard()
}
