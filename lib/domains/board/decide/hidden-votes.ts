import { evolve } from '#domains/board/evolve/evolve'
import type { BoardEvent } from '#domains/board/model/board-events'
import { withFields } from '#domains/board/model/immutable-maps'
import { type Board, type Instant, votesAreHidden, votingHasEnded } from '#domains/board/model/state'

// `board.sealed` keeps vote counts hidden until voting ends. It is set by the first vote that is cast while counts are
// hidden. Only the end of voting clears it: other phase changes, resetting the votes and undo do not.

/** Applies an event like `evolve`, and also updates `sealed`, the flag that hides vote counts until voting ends. */
export function evolveWithHiddenVotes(board: Board, event: BoardEvent): Board {
  const next = evolve(board, event)
  switch (event.type) {
    case 'voted':
    case 'settings-changed':
      return !next.sealed && votesAreHidden(next) && hasVotes(next) ? { ...next, sealed: true } : next
    case 'phase-set': {
      // Entering hidden paper votes can be undone, and `sealed` can't. So they set `sealed` only now, at a phase
      // change.
      const sealed = !votingHasEnded(event.phase) && (board.sealed || (votesAreHidden(board) && hasPaperVotes(board)))
      return { ...next, sealed, topics: sealed ? next.topics : revealVotesFromBeforeReset(next.topics) }
    }
    case 'topic-proposed':
      return { ...next, topics: withFields(next.topics, event.topicId, { sealedInterest: 0 }) }
    default:
      return next
  }
}

/** Whether counts of votes cast before the meeting are public now, on a board that hides votes during the meeting. */
export function hasPublicEarlyVotes({ stage, voting, sealed, settings }: Board): boolean {
  return settings.votesHidden && stage === 'before' && voting && !sealed
}

/** Hides the counts of votes cast before the meeting. Call it once the start time has passed, in any phase. */
export function hideEarlyVoteCounts(board: Board, at: Instant): BoardEvent[] {
  return hasPublicEarlyVotes(board) ? [{ type: 'votes-sealed', at }] : []
}

const hasPaperVotes = ({ topics }: Board) => [...topics.values()].some(({ paperVotes }) => paperVotes > 0)
const hasVotes = (board: Board) => board.ballots.size > 0 || hasPaperVotes(board)

/** Makes each topic's hidden votes from before a reset (`sealedInterest`) visible. Call it once voting has ended. */
function revealVotesFromBeforeReset(topics: Board['topics']): Board['topics'] {
  if (![...topics.values()].some(({ sealedInterest }) => sealedInterest)) return topics
  return new Map([...topics].map(([id, row]) => [id, row.sealedInterest ? { ...row, sealedInterest: 0 } : row]))
}
