import { dayMs } from './lengths.ts'
import {
  formatLocalDate,
  formatLocalDateTimeRange,
  formatLocalDay,
  formatLocalDayAndTime,
  formatLocalMonth,
  formatLocalMonthAndDay,
  formatLocalShortDay,
  formatLocalShortMonthAndDay,
  formatLocalTime,
  formatLocalTimeRange,
  formatLocalTimestamp,
  formatLocalUpcomingDay,
  formatYourTime,
  type HourCycle,
  withReadersTime,
} from './local-format.ts'
import { shortZoneName } from './zone-names.ts'
import { localTimeAt, offsetMsAt } from './zone-rules.ts'

// Formats instants in a time zone, on the server. Client components use lib/time/local-format.ts.

type InZone<Options extends unknown[] = []> = (at: Date, timeZone: string, ...options: Options) => string

function inZone<Options extends unknown[]>(format: (local: Date, ...options: Options) => string): InZone<Options> {
  return (at, timeZone, ...options) => format(localTimeAt(at, timeZone), ...options)
}

/** "December 10, 2026" */
export const formatDate: InZone = inZone(formatLocalDate)

/** "Thursday, December 10, 2026" */
export const formatDay: InZone = inZone(formatLocalDay)

/** "Thursday, December 10" */
export const formatUpcomingDay: InZone = inZone(formatLocalUpcomingDay)

/** "December 10" */
export const formatMonthAndDay: InZone = inZone(formatLocalMonthAndDay)

/** "Dec 10" */
export const formatShortMonthAndDay: InZone = inZone(formatLocalShortMonthAndDay)

/** "April 2026" */
export const formatMonth: InZone = inZone(formatLocalMonth)

/** "6:00 PM" or "18:00" */
export const formatTime: InZone<[HourCycle]> = inZone(formatLocalTime)

/** "Thu, Dec 10, 2026, 6:00 PM", or without the time if the hour cycle is null. */
export const formatTimestamp: InZone<[HourCycle | null]> = inZone(formatLocalTimestamp)

/** "18:00", as `<input type="time">` and the API take it. */
export const formatTimeInput: InZone = inZone((local) => local.toISOString().slice(11, 16))

const farAheadMs = 300 * dayMs

/** Whether a date is over 300 days ahead. It is then shown with its year, so that no one takes it for a nearer date. */
export function isFarAhead(at: Date, now: Date): boolean {
  return at.getTime() - now.getTime() > farAheadMs
}

export function formatDayWithYearIfFar(at: Date, timeZone: string, now: Date): string {
  return (isFarAhead(at, now) ? formatDay : formatUpcomingDay)(at, timeZone)
}

/** Formats a date as "Thu, Dec 10", with its year unless that is the year of `now`. */
export function formatShortDay(at: Date, timeZone: string, now: Date): string {
  const local = localTimeAt(at, timeZone)
  const isThisYear = local.getUTCFullYear() === localTimeAt(now, timeZone).getUTCFullYear()

  return isThisYear ? formatLocalShortDay(local) : formatLocalTimestamp(local, null)
}

/** Formats an event's time as "Thursday, December 10, 6:00 – 7:00 PM PT", or only its day if it has no time. */
export function formatEventTime(
  event: { startsAt: Date; endsAt: Date; timeZone: string; hasTime: boolean; mode?: string | undefined },
  hourCycle: HourCycle,
  withYear = false,
): string {
  const { startsAt, endsAt, timeZone, hasTime } = event
  const dayOf = withYear ? formatLocalDay : formatLocalUpcomingDay
  const start = localTimeAt(startsAt, timeZone)
  if (!hasTime) return dayOf(start)

  return withZoneName(formatLocalDateTimeRange(start, localTimeAt(endsAt, timeZone), hourCycle, dayOf), event)
}

/** An event's time without its first day: "6:00 – 7:00 PM PT". It always names the zone. */
export function formatEventHours(
  { startsAt, endsAt, timeZone }: { startsAt: Date; endsAt: Date; timeZone: string },
  hourCycle: HourCycle,
  withYear: boolean,
): string {
  const dayOf = withYear ? formatLocalDay : formatLocalUpcomingDay
  const hours = formatLocalTimeRange(localTimeAt(startsAt, timeZone), localTimeAt(endsAt, timeZone), hourCycle, dayOf)

  return withZoneName(hours, { timeZone })
}

/** Adds the zone to an event's time, unless everyone meets in person: "(Berlin)" would then read as the place. */
export function withZoneName(
  time: string,
  { timeZone, mode }: { timeZone: string; mode?: string | undefined },
): string {
  return mode === 'in-person' ? time : `${time} ${shortZoneName(timeZone)}`
}

const zonesShowSameTime = (at: Date, timeZone: string, other: string) =>
  offsetMsAt(at, timeZone) === offsetMsAt(at, other)

/**
 * Formats an event's time for a viewer in another zone: "Your time: Friday, December 11, 3:00 – 4:00 AM (Berlin)". Null
 * if both zones show the same time. `start` and `end` are ISO strings.
 */
export function formatViewerTime(
  start: string,
  end: string,
  eventZone: string,
  readerZone: string,
  hourCycle: HourCycle,
): string | null {
  const startsAt = new Date(start)
  if (zonesShowSameTime(startsAt, eventZone, readerZone)) return null

  return formatYourTime(
    localTimeAt(startsAt, readerZone),
    localTimeAt(new Date(end), readerZone),
    readerZone,
    hourCycle,
  )
}

/** Formats a deadline in the event's time zone, and adds the reader's local time in parentheses if it differs. */
export function formatDeadline(until: Date, timeZone: string, hourCycle: HourCycle, readerZone: string | null): string {
  const time = `${formatLocalDayAndTime(localTimeAt(until, timeZone), hourCycle)} ${shortZoneName(timeZone)}`
  if (readerZone === null || zonesShowSameTime(until, timeZone, readerZone)) return time

  return withReadersTime(time, localTimeAt(until, readerZone), readerZone, hourCycle)
}
