import type { BoardView, TopicView } from '#lib/board/view/view'
import type { BoardState } from './store.ts'

export function topicsLeftToDiscussOf({ topics }: Pick<BoardView, 'topics'>): TopicView[] {
  return topics.filter(({ status, hidden }) => status === 'open' && !hidden)
}

/** The topic that Start and Next topic start. */
export function nextTopicOf({ view }: Pick<BoardState, 'view'>): TopicView | undefined {
  return topicsLeftToDiscussOf(view)[0]
}

/** The topic that ended last at the viewer's table. */
export function previousTopicOf({ view, table }: BoardState): TopicView | undefined {
  const isHere = (topic: TopicView) => !view.tables || (topic.table ?? 1) === (table ?? 1)
  return view.topics.findLast((topic) => topic.status === 'discussed' && isHere(topic))
}

/** The topic whose notes are shown: the current one, and between topics the one that just ended. */
export function notesTopicOf(state: BoardState): TopicView | undefined {
  return state.index.topics.get(state.view.current?.topicId ?? '') ?? previousTopicOf(state)
}
