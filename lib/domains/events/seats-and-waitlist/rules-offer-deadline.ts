import { formatTimeInput } from '#lib/time/date-format'
import { hourMs } from '#lib/time/lengths'
import { offersEndMs } from './rules.ts'

// Apart from rules.ts, which browsers load, because this needs the rules of time zones.

/** Whether it is between 10 PM and 8 AM. */
function isNight(at: number, timeZone: string): boolean {
  const time = formatTimeInput(new Date(at), timeZone)
  return time >= '22:00' || time < '08:00'
}

/** A seat offer lasts 4 hours, not counting the night in the event's time zone, or until 2 hours before the start. */
export function seatOfferDeadlineOf({ startsAt, timeZone }: { startsAt: Date; timeZone: string }, now: Date): Date {
  // Step in quarter hours to skip the night: in every time zone, it starts and ends on a UTC quarter hour.
  const quarter = hourMs / 4
  let at = now.getTime()
  for (let left = 4 * hourMs; left > 0;) {
    const step = quarter - (at % quarter)
    const counted = isNight(at, timeZone) ? 0 : Math.min(step, left)
    at += counted || step
    left -= counted
  }
  return new Date(Math.min(at, startsAt.getTime() - offersEndMs))
}
