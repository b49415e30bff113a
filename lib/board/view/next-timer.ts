import type { Board, Current, Id, Instant } from '#lib/board/model/state'
import { runningTopicsOf, type Tables } from '#lib/board/model/tables'

/**
 * A table's next timer and when it fires: the end of the timebox, the end of the thumb vote, or the moment when the
 * vote's outcome takes effect.
 */
export type NextTimer =
  | { type: 'time-up'; at: Instant; timeboxId: Id }
  | { type: 'round-up'; at: Instant; roundId: Id }
  | { type: 'outcome-due'; at: Instant; roundId: Id }

/** The parts of a board that its timers depend on. */
export type TimerState = Tables & Pick<Board, 'rounds'>

/** The next timer of each table, earliest first. */
export function nextTimers(board: TimerState): NextTimer[] {
  return runningTopicsOf(board)
    .flatMap((current) => timerOf(current, board) ?? [])
    .toSorted((a, b) => a.at - b.at)
}

/** The board's earliest timer, or null. */
export function nextTimer(board: TimerState): NextTimer | null {
  return nextTimers(board)[0] ?? null
}

function timerOf({ timebox, roundId }: Current, { rounds }: TimerState): NextTimer | null {
  const round = roundId === null ? undefined : rounds.get(roundId)
  if (!round) return timebox.endsAt === null ? null : { type: 'time-up', at: timebox.endsAt, timeboxId: timebox.id }
  const { closedAt, endsAt, actsAt } = round
  if (closedAt === null && endsAt !== null) return { type: 'round-up', at: endsAt, roundId: round.id }
  return actsAt === null ? null : { type: 'outcome-due', at: actsAt, roundId: round.id }
}
