import { type Board, findTopic, type Round } from '#domains/board/model/state'
import { tableNumberOf, thumbVoteAtTable } from '#domains/board/model/tables'
import type { ViewKind } from '#domains/board/rules/policy'
import { headCountOf, thumbCountsOf } from '#domains/board/rules/thumb-vote'
import type { RoundView } from './schemas.ts'

export function viewThumbVote(board: Board, kind: ViewKind, table: number): RoundView | null {
  const last = lastThumbVote(board, table)
  if (!last || !findTopic(board, last.topicId)) return null
  const { id, topicId, endsAt, outcome, actsAt } = last
  const open = last.closedAt === null
  const counts = !open || (kind === 'moderator' && endsAt === null)
  return {
    id,
    topicId,
    open,
    endsAt,
    headCount: headCountOf(board, last),
    thumbs: last.thumbs.size,
    tally: counts ? thumbCountsOf(last) : null,
    outcome,
    actsAt,
  }
}

/** A table's thumb vote on its current timebox, or else its latest vote. Equal start times are decided by higher id. */
function lastThumbVote(board: Board, table: number): Round | undefined {
  let last = thumbVoteAtTable(board, table)
  if (last) return last
  const rounds = [...board.rounds.values()].filter(({ topicId }) => tableNumberOf(board.topics.get(topicId)) === table)
  for (const round of rounds)
    if (!last || round.openedAt > last.openedAt || (round.openedAt === last.openedAt && round.id > last.id))
      last = round
  return last
}
