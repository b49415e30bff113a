import type { BoardEvent } from '#domains/board/model/board-events'
import { refuse } from '#domains/board/model/refusals'
import type { Board, Instant } from '#domains/board/model/state'
import { ok, type Result } from '#lib/result'
import { withUndoableLogEntry } from './moderator-log.ts'
import type { SystemCommand } from './people.ts'

type CloseCommand = Extract<SystemCommand, { type: 'auto-close' | 'close-for-notes' }>

/**
 * Closes a board from outside its page. No one knows when the talk ended, so running topics get no overtime.
 * @param closingRound - the events of a moderator's Closing round
 */
export function closeLeftOpenBoard(
  board: Board,
  command: CloseCommand,
  closingRound: readonly BoardEvent[],
  at: Instant,
): Result<BoardEvent[]> {
  if (board.stage === 'closed') return refuse('board-closed')

  const events = closingRound.map(withoutOvertime)
  const entry =
    command.type === 'auto-close'
      ? ({ kind: 'auto-closed', by: null } as const)
      : ({ kind: 'phase-closed', by: command.participantId } as const)
  return ok(withUndoableLogEntry(board, { id: command.id, ...entry, target: null }, events, at))
}

function withoutOvertime(event: BoardEvent): BoardEvent {
  return event.type === 'topic-finished' ? { ...event, noOvertime: true } : event
}
