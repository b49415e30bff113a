import type { Id } from '#domains/board/model/state'
import { nextTimer, type TimerState } from '#domains/board/view/next-timer'
import { type ScheduledCommand, timerCommandOf } from '#domains/board/write/timers'

/** The command that the server sends at the board's next timer. */
export function nextScheduledCommand(boardId: Id, board: TimerState): ScheduledCommand | null {
  const due = nextTimer(board)
  return due && timerCommandOf(boardId, due)
}
