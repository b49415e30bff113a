import { type Board, findTopic, type Round } from '#domains/board/model/state'
import { tableNumberOf, thumbVoteAtTable } from '#domains/board/model/tables'
import type { ViewKind } from '#domains/board/rules/policy'
import { headCountOf, thumbCountsOf } from '#domains/board/rules/thumb-vote'
import type { RoundView } from './schemas.ts'

export function viewThumbVote(board: Board, kind: ViewKind, table: number): RoundView | null {
  const last = thumbVoteAtTable(board, table) ?? lastThumbVote(board, table)
  if (!last || !findTopic(board, last.topicId)) return null
  const { id, topicId, endsAt, outcome, actsAt } = last
  const open = last.closedAt === null
  const counts = !open || (kind === 'moderator' && endsAt === null)
  const afterNoThumbs = open && kind === 'moderator' && lastThumbVote(board, table, last)?.thumbs.size === 0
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
    ...(afterNoThumbs && { afterNoThumbs }),
  }
}

/** A table's latest thumb vote, besides `except`. Equal start times are decided by higher id. */
function lastThumbVote(board: Board, table: number, except?: Round): Round | undefined {
  let last: Round | undefined
  const rounds = [...board.rounds.values()].filter(
    (round) => round !== except && tableNumberOf(board.topics.get(round.topicId)) === table,
  )
  for (const round of rounds)
    if (!last || round.openedAt > last.openedAt || (round.openedAt === last.openedAt && round.id > last.id))
      last = round
  return last
}
