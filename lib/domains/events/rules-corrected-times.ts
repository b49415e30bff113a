import { dayMs } from '#lib/time/lengths'
import { type LocalTimes, startAndEndInstantsOf } from './rules-event-row.ts'

export type Instants = { startsAt: Date; endsAt: Date }
export type StoredTimes = LocalTimes & Instants

/** No change of rules has moved a clock further. A larger difference has another cause, such as an edit in SQL. */
const maxCorrectionMs = dayMs

/** An event's instants by today's zone rules (rule 7). Null if it has them already, or if clocks now skip its time. */
export function correctedInstantsOf(event: StoredTimes): Instants | null {
  const derived = startAndEndInstantsOf(event)
  if (!derived) return null

  const { startsAt } = derived
  const shiftMs = +startsAt - +event.startsAt
  const endsAt = event.endTime ? derived.endsAt : new Date(+event.endsAt + shiftMs)

  const differenceMs = Math.max(Math.abs(shiftMs), Math.abs(+endsAt - +event.endsAt))
  return differenceMs > 0 && differenceMs <= maxCorrectionMs ? { startsAt, endsAt } : null
}

export function hasSameLocalTimes(one: LocalTimes, other: LocalTimes): boolean {
  return (['date', 'startTime', 'endTime', 'timeZone'] as const).every((field) => one[field] === other[field])
}

/**
 * An edit that leaves the time alone also leaves the instants, or it would count as a move. They differ from this server's
 * rules while they await their correction, and if a server with newer rules has corrected them.
 */
export function keepUncorrectedInstants<Row extends StoredTimes>(event: StoredTimes, edited: Row): Row {
  if (!hasSameLocalTimes(event, edited) || !correctedInstantsOf(event)) return edited

  return { ...edited, startsAt: event.startsAt, endsAt: event.endsAt }
}
