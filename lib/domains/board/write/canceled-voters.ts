import { type Id, votingHasEnded } from '#domains/board/model/state'
import { readCanceledParticipantIds } from '#domains/board/store/votes'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { commandHashOf } from './board-change-request.ts'
import type { CommandBatch } from './command-batch.ts'

/**
 * Marks the voters who have canceled when voting ends, and unmarks them when they return or voting reopens. No one is
 * marked later, so that a cancellation can't reorder a running discussion.
 */
export async function updateCanceledVoters(tx: Tx, boardId: Id, batch: CommandBatch): Promise<void> {
  const { phase, participants, ballots } = batch.board
  const canceled = votingHasEnded(phase) ? await readCanceledParticipantIds(tx, boardId) : new Set()
  const endsNow = !votingHasEnded(batch.before.phase)

  for (const { id: participantId, hadCanceled: wasMarked } of participants.values()) {
    const hadCanceled = canceled.has(participantId) && (endsNow ? ballots.has(participantId) : wasMarked)
    if (hadCanceled === wasMarked) continue

    const command = { type: 'note-cancellation', id: newId(), participantId, hadCanceled } as const
    batch.system(command, commandHashOf(command), null)
  }
}
