import type { BoardEvent } from '../model/events.ts'
import { countVotes, queueOf } from '../model/order.ts'
import type { Board, Id } from '../model/state.ts'
import { evolveSealed as evolve } from './seal.ts'

/**
 * Returns a topic to the queue. If the moderator has ordered the queue during the discussion, the topic goes before the
 * first one with fewer votes.
 */
export function waitingAgain(board: Board, event: BoardEvent & { topicId: Id }): BoardEvent[] {
  const after = evolve(board, event)
  const { topicId, at } = event
  const others = queueOf(after).filter((id) => id !== topicId)
  if (after.phase !== 'discussing' || others.every((id) => after.topics.get(id)?.rank === null)) return [event]
  const votes = countVotes(after)
  const votesOf = (id: Id) => votes.get(id)?.all ?? 0
  const beforeId = others.find((id) => votesOf(id) < votesOf(topicId))
  return beforeId === undefined ? [event] : [event, { type: 'topic-moved', topicId, beforeId, at }]
}
