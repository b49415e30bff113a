import { mayWriteNotes } from '#components/board/live/people.ts'
import { previousTopicOf } from '#components/board/live/stage-topics.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { mustChooseTable } from '#components/board/live/thumb-vote-state.ts'
import type { Id } from '#domains/board/model/state'
import { isVisibleTakeaway } from '#domains/board/view/takeaways'
import type { TopicView } from '#domains/board/view/view'

function hasTakeaway({ index }: BoardState, topicId: Id): boolean {
  return index.linesOf.get(topicId)?.some(isVisibleTakeaway) ?? false
}

/** The topic that ended last at the viewer's table, if its note has an answer to show or can ask the viewer for one. */
export function endedTopicOf(state: BoardState): TopicView | undefined {
  const topic = previousTopicOf(state)
  if (!topic || topic.hidden || mustChooseTable(state)) return undefined

  return mayWriteNotes(state) || hasTakeaway(state, topic.id) ? topic : undefined
}

/** The topics that the closing round asks about, latest first, and those in `begunIds` whether answered or not. */
export function closingPileOf(state: BoardState, asks: boolean, begunIds: readonly Id[]): TopicView[] {
  const isUnanswered = ({ id, status, hidden }: TopicView) =>
    status === 'discussed' && !hidden && !hasTakeaway(state, id)

  return state.view.topics
    .filter((topic) => begunIds.includes(topic.id) || (asks && isUnanswered(topic)))
    .toSorted((a, b) => (b.discussedOrder ?? 0) - (a.discussedOrder ?? 0))
}
