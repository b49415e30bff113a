import type { BoardEvent } from '#lib/board/model/events'
import { countVotes, queueOf } from '#lib/board/model/order'
import type { Board, Id } from '#lib/board/model/state'
import { evolveSealed as evolve } from './seal.ts'

/**
 * Returns a topic to the queue. If the moderator has ordered the queue during the discussion, the topic goes before the
 * first one with fewer votes.
 */
export function requeueTopic(board: Board, event: BoardEvent & { topicId: Id }): BoardEvent[] {
  const after = evolve(board, event)
  const { topicId, at } = event
  const others = queueOf(after).filter((id) => id !== topicId)
  if (after.phase !== 'discussing' || others.every((id) => after.topics.get(id)?.rank === null)) return [event]
  const votes = countVotes(after)
  const votesOf = (id: Id) => votes.get(id)?.all ?? 0
  const beforeId = others.find((id) => votesOf(id) < votesOf(topicId))
  return beforeId === undefined ? [event] : [event, { type: 'topic-moved', topicId, beforeId, at }]
}
