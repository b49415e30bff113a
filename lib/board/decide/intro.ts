import type { BoardEvent } from '#lib/board/model/events'
import { introducerOf, topicsMergedInto } from '#lib/board/model/order'
import type { Board, Id, Instant } from '#lib/board/model/state'

/** Withdraws the offer to introduce a topic, whether it was made for this topic or for one merged into it. */
export function withdrawIntro(board: Board, topicId: Id, at: Instant): BoardEvent[] {
  const topics = [topicId, ...topicsMergedInto(board, topicId)].flatMap((id) => board.topics.get(id) ?? [])
  const [topic, ...merged] = topics
  const participantId = topic && introducerOf(board, topic, merged)
  return topics
    .filter(({ introducerId }) => introducerId === participantId)
    .map(({ id }) => ({ type: 'intro-withdrawn', topicId: id, at }))
}
