import { placeInNotesOf } from '#domains/board/rules/going-back'
import type { BoardView, TopicView } from './view.ts'

/** The topics of a closed board that get a heading in the notes, in that order. */
export function reachedTopicsOf({ topics }: Pick<BoardView, 'topics'>): TopicView[] {
  return topics
    .filter(({ discussedOrder, reached }) => discussedOrder !== null || reached)
    .toSorted((a, b) => placeInNotesOf(a) - placeInNotesOf(b))
}
