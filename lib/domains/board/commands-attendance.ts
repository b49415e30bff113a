import type { Id } from '#domains/board/model/state'
import { commandTypesWhere } from '#domains/board/rules/access'
import { tookPart } from '#domains/board/rules/policy'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { updateCanceledVoters } from '#domains/board/write/canceled-voters'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import { lockEvent } from '#domains/events/store'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'

/**
 * Clears the attendance, ratings and acting moderator of a board after its event was postponed. The number of people on
 * paper stays, like their votes. Calling it twice is safe.
 */
export async function clearBoardAttendance(tx: Tx, boardId: Id): Promise<void> {
  if (!(await tx.board.findUnique({ where: { id: boardId }, select: { id: true } }))) return
  await lockEvent(tx, boardId)
  const command = { type: 'clear-attendance', id: newId() } as const
  await runCommandsOnLockedBoard(tx, boardId, [], (batch) => batch.system(command, commandHashOf(command), null))
}

/** Clears the attendance of a participant whose RSVP was canceled `at` that time. Idempotent. */
export async function clearParticipantAttendance(
  tx: Tx,
  { boardId, participantId, at }: { boardId: Id; participantId: Id; at: string },
): Promise<void> {
  await runCommandsOnLockedBoard(tx, boardId, [], async (batch) => {
    // A needless change would tell the board's readers that this guest is on it, perhaps as a topic's author.
    const participant = batch.board.participants.get(participantId) ?? null
    if (!tookPart({ checkedIn: false, participant })) return

    // The worker may be late, and the guest may have come after all.
    const sentByPages = commandTypesWhere(({ automatic }) => automatic)
    const since = { boardId, participantId, at: { gt: at }, type: { notIn: sentByPages } }
    if (await tx.boardCommand.count({ where: since })) return

    const command = { type: 'clear-attendance', id: newId(), participantId } as const
    batch.system(command, commandHashOf(command), null)
  })
}

/** Counts the votes of guests who had canceled and are back. The result of a closed board is final. Idempotent. */
export async function countVotesOfReturnedGuests(tx: Tx, boardId: Id): Promise<void> {
  await runCommandsOnLockedBoard(tx, boardId, [], async (batch) => {
    if (batch.board.stage !== 'closed') await updateCanceledVoters(tx, boardId, batch)
  })
}
