import { type Board, findTopic, type Id } from '#domains/board/model/state'
import { openTopicIdsOf } from '#domains/board/model/topic-order'

/** Puts a topic before another one, or last. From now on, all open topics keep the moderator's order. */
export function moveTopic(board: Board, topicId: Id, beforeId: Id | null): Board {
  const queue = openTopicIdsOf(board).filter((id) => id !== topicId)
  const place = beforeId === null ? queue.length : queue.indexOf(beforeId)
  const order = queue.toSpliced(place < 0 ? queue.length : place, 0, topicId)
  const topics = new Map(board.topics)
  for (const [index, id] of order.entries()) {
    const topic = findTopic(board, id)
    if (topic && topic.rank !== index + 1) topics.set(id, { ...topic, rank: index + 1 })
  }
  return { ...board, topics }
}
