import { ok, type Result } from '#lib/result'
import type { BoardEvent } from '../model/events.ts'
import { afterLast } from '../model/order.ts'
import { refuse } from '../model/refusals.ts'
import type { Board, Instant } from '../model/state.ts'
import { overfull, shownOn } from '../rules/caps.ts'
import type { SystemCommand } from './people.ts'

/** Adds a topic imported from another tool, without an author. Its old votes become its `interest`. */
export function importTopic(
  board: Board,
  { id, title, details, interest }: Extract<SystemCommand, { type: 'import-topic' }>,
  at: Instant,
): Result<BoardEvent[]> {
  const refused = board.stage === 'closed' ? 'board-closed' : overfull('topics', shownOn(board), false)
  if (refused) return refuse(refused)
  const position = afterLast(board.topics)
  return ok([
    { type: 'topic-proposed', topicId: id, authorId: id, anonymous: true, position, title, details, interest, at },
  ])
}
