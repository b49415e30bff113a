import { evolve as happened } from '#lib/board/evolve/evolve'
import { withFields } from '#lib/board/model/entries'
import type { BoardEvent } from '#lib/board/model/events'
import { type Board, type Instant, votesAreHidden, votingHasEnded } from '#lib/board/model/state'

// The first hidden vote sets `sealed`, which keeps vote counts hidden until voting ends. No other phase change, reset
// or undo clears it.

/** Applies an event like `evolve`, and also updates `sealed`. */
export function evolveSealed(board: Board, event: BoardEvent): Board {
  const next = happened(board, event)
  switch (event.type) {
    case 'voted':
    case 'settings-changed':
      return !next.sealed && votesAreHidden(next) && hasVotes(next) ? { ...next, sealed: true } : next
    case 'phase-set': {
      // Paper votes are sealed when the phase changes, not when they are entered, because entering them can be undone.
      const sealed = !votingHasEnded(event.phase) && (board.sealed || (votesAreHidden(board) && hasPaperVotes(board)))
      return { ...next, sealed, topics: sealed ? next.topics : unsealed(next.topics) }
    }
    case 'topic-proposed':
      return { ...next, topics: withFields(next.topics, event.topicId, { sealedInterest: 0 }) }
    default:
      return next
  }
}

/** Whether early votes are still public on a board that hides vote counts. That is allowed only before the meeting. */
export function hasPublicEarlyVotes({ stage, voting, sealed, settings }: Board): boolean {
  return settings.votesHidden && stage === 'before' && voting && !sealed
}

/** Hides the counts of early votes. Call it once the meeting's start time has passed, in any phase. */
export function sealEarlyVotes(board: Board, at: Instant): BoardEvent[] {
  return hasPublicEarlyVotes(board) ? [{ type: 'votes-sealed', at }] : []
}

const hasPaperVotes = ({ topics }: Board) => [...topics.values()].some(({ paperVotes }) => paperVotes > 0)
const hasVotes = (board: Board) => board.ballots.size > 0 || hasPaperVotes(board)

/** Reveals the votes that were hidden when the votes were reset. Call it once voting has ended. */
function unsealed(topics: Board['topics']): Board['topics'] {
  if (![...topics.values()].some(({ sealedInterest }) => sealedInterest)) return topics
  return new Map([...topics].map(([id, row]) => [id, row.sealedInterest ? { ...row, sealedInterest: 0 } : row]))
}
