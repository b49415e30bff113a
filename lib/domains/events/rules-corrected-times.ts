import { dayMs } from '#lib/time/lengths'
import { type LocalTimes, startAndEndInstantsOf } from './rules-event-row.ts'
import { type EventTimes, isMeetingTime } from './rules-meeting-time.ts'

export type Instants = { startsAt: Date; endsAt: Date }
export type StoredTimes = LocalTimes & Instants

/** No change of rules has moved a clock further. After a larger difference, we can't tell which time was meant. */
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

/** Whether people may be meeting: some come at the time in their calendar, and others at the one that they read. */
export function isLiveByEitherTime(event: StoredTimes & EventTimes, corrected: Instants, now: Date): boolean {
  const startsAt = Math.min(+event.startsAt, +corrected.startsAt)
  const overAt = Math.max(+new Date(event.overAt), +corrected.endsAt)

  return isMeetingTime({ status: event.status, hasTime: Boolean(event.startTime), startsAt, overAt }, now)
}

export function hasSameLocalTimes(one: LocalTimes, other: LocalTimes): boolean {
  return (['date', 'startTime', 'endTime', 'timeZone'] as const).every((field) => one[field] === other[field])
}

/** An edit that leaves the time alone also leaves instants that await their correction, or it would count as a move. */
export function keepUncorrectedInstants<Row extends StoredTimes>(event: StoredTimes, edited: Row): Row {
  if (!hasSameLocalTimes(event, edited) || !correctedInstantsOf(event)) return edited

  return { ...edited, startsAt: event.startsAt, endsAt: event.endsAt }
}
