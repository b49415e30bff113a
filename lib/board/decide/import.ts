import type { BoardEvent } from '#lib/board/model/events'
import { nextPosition } from '#lib/board/model/order'
import { refuse } from '#lib/board/model/refusals'
import type { Board, Instant } from '#lib/board/model/state'
import { boardSizeOf, checkBoardCapacity } from '#lib/board/rules/limits'
import { ok, type Result } from '#lib/result'
import type { SystemCommand } from './people.ts'

/** Adds a topic imported from another tool, without an author. `interest` is the number of votes that it had there. */
export function importTopic(
  board: Board,
  { id, title, details, interest }: Extract<SystemCommand, { type: 'import-topic' }>,
  at: Instant,
): Result<BoardEvent[]> {
  const refused = board.stage === 'closed' ? 'board-closed' : checkBoardCapacity('topics', boardSizeOf(board), false)
  if (refused) return refuse(refused)
  const position = nextPosition(board.topics)
  return ok([
    { type: 'topic-proposed', topicId: id, authorId: id, anonymous: true, position, title, details, interest, at },
  ])
}
