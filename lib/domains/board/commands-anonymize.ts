import type { Id } from '#domains/board/model/state'
import {
  anonymizeCommandLog,
  readGuestsNamedAfterPerson,
  readMergedGuests,
  unlinkAnonymousTopics,
} from '#domains/board/store/anonymize'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'

/**
 * Anonymizes a person on a board, in the caller's transaction. Their topics, notes and votes stay, without their name.
 * Idempotent. The caller must hold the locks on the Person and Event rows, taken in that order (rule 1).
 * @param deleteTexts - also deletes the texts of their topics and notes
 * @param copies - ids of the topics on this board that are carried-over copies of the person's earlier topics
 * @param whileNamed - runs first, while the board is locked and the person's participants still have their names
 */
export async function anonymizePersonOnBoard(
  tx: Tx,
  boardId: Id,
  personId: Id,
  deleteTexts: boolean,
  copies: readonly Id[] = [],
  whileNamed?: (participantIds: Id[]) => Promise<void>,
): Promise<void> {
  await runCommandsOnLockedBoard(tx, boardId, [], async (batch) => {
    const members = [...batch.board.participants.values()].filter((one) => one.personId === personId)
    const guests = (await readGuestsNamedAfterPerson(tx, personId)).filter((guest) => guest.boardId === boardId)
    const mine = [...members, ...guests].map(({ id }) => id)
    if (mine.length === 0 && copies.length === 0) return
    // Also anonymize the guest participants that the person used before signing in.
    const participantIds = [...mine, ...(await readMergedGuests(tx, boardId, mine))]
    await whileNamed?.(participantIds)
    await unlinkAnonymousTopics(tx, boardId, participantIds)
    const id = newId()
    batch.system(
      { type: 'forget', id, participantIds, words: deleteTexts, copies },
      commandHashOf({ type: 'forget', id }),
      null,
    )
    await anonymizeCommandLog(tx, boardId, personId, deleteTexts ? participantIds : [])
  })
}
