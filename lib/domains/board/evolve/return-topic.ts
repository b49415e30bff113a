import { type Board, type Id, type Instant, votesSpent } from '#domains/board/model/state'
import { paperVotesAvailable } from '#domains/board/rules/votes'
import { parkTopic, withTopic } from './discussion.ts'
import { enforceVoteLimits } from './repair-votes-after-undo.ts'

/** Puts a running topic back on the list, as if it had not started. */
export function takeBackStart(board: Board, topicId: Id, at: Instant): Board {
  return withTopic(parkTopic(board, topicId, at), topicId, { status: 'open', spentMs: 0 })
}

/** Puts a discussed topic back on the list. Its votes were free again, so it regains only those that still are. */
export function returnTopic(board: Board, topicId: Id): Board {
  const paperVotes = Math.min(board.topics.get(topicId)?.paperVotes ?? 0, paperVotesAvailable(board))
  const returned = withTopic(board, topicId, { status: 'open', discussedOrder: null, discussedAt: null, paperVotes })
  return enforceVoteLimits(returned, [topicId], votesSpent)
}
