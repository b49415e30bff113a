import { alertPointBetween } from './alerts.ts'

/** The announcement if a phase timer passed one minute or zero between `before` and `now` (seconds left), else null. */
export function timerAnnouncement(lengthMs: number, before: number, now: number): string | null {
  const moment = alertPointBetween(before, now, lengthMs / 1000)
  return moment && { minute: 'One minute left.', zero: 'Time’s up.' }[moment]
}
