import { placeInNotesOf, wasReached } from '#domains/board/rules/going-back'
import type { BoardView, TopicView } from './view.ts'

/** The topics of a closed board that get a heading in the notes, in that order, as far as this view can tell. */
export function reachedTopicsOf({ topics, lines }: Pick<BoardView, 'topics' | 'lines'>): TopicView[] {
  const idsWithNotes = new Set(lines.filter(({ hidden }) => !hidden).map(({ topicId }) => topicId))
  return topics
    .filter((topic) => wasReached(topic, idsWithNotes.has(topic.id)))
    .toSorted((a, b) => placeInNotesOf(a) - placeInNotesOf(b))
}
