import type { Board, Instant } from '#domains/board/model/state'
import { type EventStatus, isPublishedEvent } from '#domains/events/rules-status'
import { dayMs, hourMs } from '#lib/time/lengths'
import { actsSinceStartOver } from './start-over.ts'

/** A running board may still be in use this long after the planned end, although its event is over sooner. */
export const LEFT_OPEN_AFTER_MS = 3 * hourMs

/** How long a board must have had no command before it closes by itself. */
const QUIET_MS = hourMs

/** Boards of older events stay open, so that an upgrade or a restore sends no emails about them. */
export const AUTO_CLOSE_PERIOD_MS = 7 * dayMs

/** Whether a board that is still open has been left open, rather than running over. */
export function isLeftOpen(endsAt: Instant, now: Instant): boolean {
  return now >= endsAt + LEFT_OPEN_AFTER_MS
}

export type AutoCloseFacts = {
  status: EventStatus
  endsAt: Instant
  /** When a person last sent a command. Null if no one has on this site, as after an import, which sends no emails. */
  lastCommandAt: Instant | null
  now: Instant
}

/** Whether a board was forgotten after its meeting, and should close by itself now. */
export function isDueToAutoClose(board: Board, { status, endsAt, lastCommandAt, now }: AutoCloseFacts): boolean {
  if (board.stage === 'closed' || !isPublishedEvent({ status }) || !qualifiesForAutoClose(board)) return false
  if (!isLeftOpen(endsAt, now) || now > endsAt + AUTO_CLOSE_PERIOD_MS) return false

  return lastCommandAt !== null && now >= lastCommandAt + QUIET_MS
}

/**
 * Only a board whose discussion began, and wasn't undone, closes by itself. The phase alone doesn't tell: a board can go
 * back to voting, or be reopened for collecting topics.
 */
function qualifiesForAutoClose({ phase, topics, acts }: Board): boolean {
  if (phase === 'discussing') return true
  if ([...topics.values()].some(({ discussedOrder }) => discussedOrder !== null)) return true

  return actsSinceStartOver([...acts.values()]).some(({ kind, undone }) => kind === 'phase-discussing' && !undone)
}
