import { findParticipantByPersonId, type Id } from '#domains/board/model/state'
import { isDueToAutoClose } from '#domains/board/rules/left-open'
import { findBoardsLeftOpen, readAutoCloseFacts } from '#domains/board/store/left-open'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import { lockEvent } from '#domains/events/store'
import { db, type Tx, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { log } from '#lib/log'

/** The job `close-boards-left-open`, every few minutes. Idempotent, also with two workers. */
export async function closeBoardsLeftOpen(): Promise<void> {
  for (const boardId of await findBoardsLeftOpen(db())) {
    try {
      await transaction((tx) => closeIfDue(tx, boardId))
    } catch (error) {
      // The other boards still get their turn, and the next run tries this one again.
      log().error({ err: error, boardId }, 'a board that was left open could not be closed')
    }
  }
}

async function closeIfDue(tx: Tx, boardId: Id): Promise<void> {
  await lockEvent(tx, boardId)
  await runCommandsOnLockedBoard(tx, boardId, [], async (batch) => {
    if (!isDueToAutoClose(batch.board, await readAutoCloseFacts(tx, boardId))) return

    const command = { type: 'auto-close', id: newId() } as const
    batch.system(command, commandHashOf(command), null)
  })
}

/**
 * Closes a board in a moderator's name, without adding them to it. The caller has locked the event, and checked
 * permissions. A closed board stays as it is.
 */
export async function closeBoardAsModerator(tx: Tx, boardId: Id, personId: Id): Promise<void> {
  await runCommandsOnLockedBoard(tx, boardId, [], (batch) => {
    const participantId = findParticipantByPersonId(batch.board, personId)?.id ?? null
    const command = { type: 'close-for-notes', id: newId(), participantId } as const
    batch.system(command, commandHashOf(command), participantId)
  })
}
