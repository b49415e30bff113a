import { undoableActionId } from '#domains/board/evolve/undo'
import { authorsAreHidden, type Board, type Id, isHiddenUntilVoting, type Topic } from '#domains/board/model/state'
import { tableNumberOf, tableNumbers, tableStateOf } from '#domains/board/model/tables'
import { countVotes, introducerOf } from '#domains/board/model/topic-order'
import type { ViewKind } from '#domains/board/rules/policy'
import type { TableView } from './schemas.ts'
import { viewThumbVote } from './thumb-vote.ts'
import { groupByMergeTarget } from './topics.ts'

export type { TableView } from './schemas.ts'

export function viewTables(board: Board, kind: ViewKind): TableView[] {
  const people = [...board.participants.values()].filter(({ removedAt }) => removedAt === null)
  return tableNumbers(board).map((number) => {
    const { current, speakerId } = tableStateOf(board, number)
    return {
      id: String(number),
      number,
      people: people.filter(({ table }) => table === number).length,
      hands: people.filter((one) => one.handAt !== null && tableNumberOf(one) === number).length,
      current,
      round: viewThumbVote(board, kind, number),
      speakerId,
      undoable: undoableActionId(board, number),
    }
  })
}

/**
 * The table in whose queue each topic waits, by topic id: the table of its introducer, or else of its author. Only
 * people whom participants see named on the topic count, so a queue reveals no author. During the discussion, the other
 * topics go round-robin to the tables that have people. That uses a topic's rank by votes among all topics, so it keeps
 * its table when other topics are started or their authors move.
 */
export function assignTopicsToTables(board: Board): ReadonlyMap<Id, number> {
  const merged = groupByMergeTarget(board)
  const topics = [...board.topics.values()].filter(({ status }) => status !== 'removed' && status !== 'merged')
  const queues = new Map<Id, number>()
  for (const topic of topics) {
    const person = board.participants.get(visiblePresenterOf(board, topic, merged.get(topic.id) ?? []) ?? '')
    if (person?.table && person.removedAt === null) queues.set(topic.id, person.table)
  }
  if (board.phase !== 'discussing') return queues

  const chosen = new Set([...board.participants.values()].map(({ table, removedAt }) => removedAt === null && table))
  const occupied = tableNumbers(board).filter((number) => chosen.has(number))
  const tables = occupied.length > 0 ? occupied : tableNumbers(board)
  const votes = countVotes(board)
  const votesOf = ({ id }: Topic) => votes.get(id)?.all ?? 0
  for (const [rank, { id }] of topics.toSorted((a, b) => votesOf(b) - votesOf(a)).entries())
    if (!queues.has(id)) queues.set(id, tables[rank % tables.length] ?? 1)
  return queues
}

/** The topic's introducer, or else its author. Null if participants can't see who that is. */
function visiblePresenterOf(board: Board, topic: Topic, merged: readonly Topic[]): Id | null {
  if (board.settings.chathamHouse) return null
  const hidesAuthor = topic.anonymous || authorsAreHidden(board) || isHiddenUntilVoting(board, topic)
  return introducerOf(board, topic, merged) ?? (hidesAuthor ? null : topic.authorId)
}
