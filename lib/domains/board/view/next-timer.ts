import type { Board, Current, Id, Instant } from '#domains/board/model/state'
import { runningTopicsOf, type Tables } from '#domains/board/model/tables'

/** A timer fires when the timebox ends, when the thumb vote ends, or when the vote's outcome takes effect. */
export type NextTimer =
  | { type: 'time-up'; at: Instant; timeboxId: Id }
  | { type: 'round-up'; at: Instant; roundId: Id }
  | { type: 'outcome-due'; at: Instant; roundId: Id }

export type TimerState = Tables & Pick<Board, 'rounds'>

/** The next timer of each table, earliest first. */
export function nextTimers(board: TimerState): NextTimer[] {
  return runningTopicsOf(board)
    .flatMap((current) => timerOf(current, board) ?? [])
    .toSorted((a, b) => a.at - b.at)
}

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
