import type { Id, Instant } from '#domains/board/model/state'
import { checkClosingRoundOpen } from '#domains/board/rules/after-meeting'
import { placeInNotesOf } from '#domains/board/rules/going-back'
import { hiddenText } from './hidden-texts.ts'
import type { BoardView, LineView, TakeawayView } from './view.ts'

/** A meeting's takeaways: those of the closing round, oldest first, and each topic's, in the order of discussion. */
export type Takeaways = { closing: TakeawayView[]; topics: { topicId: Id; title: string; lines: LineView[] }[] }

/** The takeaways and decisions in a view, without hidden ones. A hidden topic's title is left out for moderators too. */
export function takeawaysOf({
  closing = [],
  topics,
  lines,
}: Pick<BoardView, 'closing' | 'topics' | 'lines'>): Takeaways {
  const takeawayLines = lines.filter(({ kind, hidden }) => (kind === 'takeaway' || kind === 'decision') && !hidden)
  return {
    closing: closing.filter(({ hidden }) => !hidden),
    topics: topics
      .filter(({ secret }) => !secret)
      .toSorted((a, b) => placeInNotesOf(a) - placeInNotesOf(b))
      .map(({ id, title, hidden }) => ({
        topicId: id,
        title: hidden ? hiddenText() : title,
        lines: takeawayLines.filter(({ topicId }) => topicId === id),
      }))
      .filter((topic) => topic.lines.length > 0),
  }
}

/** Whether a note answers “What should we remember?” for its topic. */
export function isVisibleTakeaway({ kind, hidden }: LineView): boolean {
  return kind === 'takeaway' && !hidden
}

/** Whether people can add a takeaway. `now` is the server's time. */
export function isClosingRoundOpen(view: Pick<BoardView, 'stage' | 'closedAt' | 'cancelled'>, now: Instant): boolean {
  return !view.cancelled && checkClosingRoundOpen(view, now) === null
}
