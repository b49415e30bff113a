import type { MoveVotesCommand } from '#domains/board/decide/people'
import { findParticipantByPersonId } from '#domains/board/model/state'
import { commandHashOf, joinCommandOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import type { VoteMove } from '#domains/events/rsvp/commands-name-and-topic'
import { findRsvp, lockEvent } from '#domains/events/store'
import { lockPerson } from '#domains/people/person/store'
import { type Tx, transaction } from '#lib/db/client'
import { limitConcurrentTransactions } from '#lib/db/limit-concurrent-transactions'
import { newId } from '#lib/ids'
import { log } from '#lib/log'

/** Runs after Confirm has committed, and never throws: a failed move must not cost the seat. The guest then keeps the votes. */
export async function tryMoveVotes(move: VoteMove): Promise<void> {
  try {
    await limitConcurrentTransactions(() => transaction((tx) => moveVotesToPerson(tx, move)))
  } catch (error) {
    log().error({ err: error, boardId: move.eventId }, 'votes could not be moved to an RSVP')
  }
}

async function moveVotesToPerson(tx: Tx, { eventId, guestId, personId }: VoteMove): Promise<void> {
  const person = await lockPerson(tx, personId)
  if (person?.removedAt !== null) return
  await lockEvent(tx, eventId)

  const { name, nameHidden } = person
  const going = (await findRsvp(tx, eventId, personId))?.status === 'going'
  const who = { personId, name, nameHidden, going, organizer: false, moderator: false }

  await runCommandsOnLockedBoard(tx, eventId, [], (batch) => {
    const participantId = findParticipantByPersonId(batch.board, personId)?.id ?? newId()
    const join = joinCommandOf(eventId, batch.board, who, { id: newId(), participantId, name, listed: false })
    const command: MoveVotesCommand = { ...join, type: 'move-votes', guestId }
    return batch.system(command, commandHashOf({ id: command.id }), participantId)
  })
}
