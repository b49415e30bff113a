import type { BoardEvent } from '#domains/board/model/board-events'
import type { Board, Id, Instant } from '#domains/board/model/state'
import { reusableVotesOnBoard, topicThatLosesVote, votesLeftOf } from '#domains/board/rules/votes'

/** Someone who has only votes on hidden topics left uses one of those. */
export function castVote(board: Board, topicId: Id, participantId: Id, at: Instant): BoardEvent[] {
  const voted: BoardEvent = { type: 'voted', topicId, participantId, at }
  const loserId = topicThatLosesVote(reusableVotesOnBoard(board, participantId), votesLeftOf(board, participantId))

  return loserId ? [{ type: 'unvoted', topicId: loserId, participantId, at }, voted] : [voted]
}
