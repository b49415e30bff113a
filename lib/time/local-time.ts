import { minuteMs } from './lengths.ts'

// A local time is a `Date` whose UTC fields are what a zone's clocks show, so it can be formatted without that zone's
// rules. `new Date('2026-12-10')` is one too. It is no instant: never store it, or compare it with one.

/** The local time at an instant, where clocks are `offsetMs` ahead of UTC. */
export function shiftToLocal(at: Date, offsetMs: number): Date {
  return new Date(at.getTime() + offsetMs)
}

/** A zone's offset at the start of a span, and its changes within that span, in order. */
export type ZoneOffsets = { firstMs: number; changes: { at: number; offsetMs: number }[] }

/** The local time at an instant, by the offsets that the server sent. */
export function localTimeBy({ firstMs, changes }: ZoneOffsets, at: Date): Date {
  return shiftToLocal(at, changes.findLast((change) => change.at <= +at)?.offsetMs ?? firstMs)
}

/** What this device's own clock shows at an instant. Only for "Your time". */
export function deviceTimeAt(at: Date): Date {
  return shiftToLocal(at, -at.getTimezoneOffset() * minuteMs)
}
