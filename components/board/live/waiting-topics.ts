import type { BoardView, TopicView } from '#lib/board/view/view'

/** Topics still to be discussed, in order, without hidden ones. */
export function topicsLeftToDiscussOf({ topics }: Pick<BoardView, 'topics'>): TopicView[] {
  return topics.filter(({ status, hidden }) => status === 'open' && !hidden)
}
