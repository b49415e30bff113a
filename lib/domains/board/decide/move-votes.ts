import type { BoardEvent } from '#domains/board/model/board-events'
import { refuse } from '#domains/board/model/refusals'
import { type Board, findParticipantByPersonId, type Id, type Instant } from '#domains/board/model/state'
import { totalVotesCastBy } from '#domains/board/rules/votes'
import { ok, type Result } from '#lib/result'
import { joinParticipant, type MoveVotesCommand } from './people.ts'

/**
 * How many of a guest's votes can move to a person. Anyone can type an address, so they never replace the person's own.
 * @param personId - null if the address has no account yet
 */
export function countMovableVotes(board: Board, guestId: Id, personId: Id | null): number {
  const guest = board.participants.get(guestId)
  if (!board.voting || guest?.personId !== null || guest.removedAt !== null) return 0

  const member = personId === null ? undefined : findParticipantByPersonId(board, personId)
  const canTakeVotes = member ? member.removedAt === null && totalVotesCastBy(board, member.id) === 0 : !board.locked
  return canTakeVotes ? totalVotesCastBy(board, guestId) : 0
}

/** The board must admit the person in their own right: having admitted the guest counts for nothing. */
export function decideMoveVotes(board: Board, command: MoveVotesCommand, at: Instant): Result<BoardEvent[]> {
  const { guestId, personId, participantId } = command
  if (countMovableVotes(board, guestId, personId) === 0) return refuse('no-such-vote')

  const joined = joinParticipant(board, { ...command, type: 'join' }, at)
  return joined.ok ? ok([...joined.value, { type: 'votes-moved', guestId, participantId, at }]) : joined
}
