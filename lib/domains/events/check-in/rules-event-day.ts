import { offersEndMs } from '#domains/events/seats-and-waitlist/rules'
import { localDateOf } from '#lib/time/dates'

/** Whether it is one of the event's days, in its time zone. For a start just after midnight, the door opens the evening before. */
export function isDayOfEvent(
  { startsAt, overAt, timeZone }: { startsAt: Date; overAt: Date; timeZone: string },
  now: Date,
): boolean {
  const isToday = (at: Date) => localDateOf(at, timeZone) === localDateOf(now, timeZone)
  const isDoorOpen = now.getTime() >= startsAt.getTime() - offersEndMs && now < overAt
  const lastMoment = new Date(overAt.getTime() - 1)

  return isDoorOpen || isToday(startsAt) || isToday(lastMoment)
}
