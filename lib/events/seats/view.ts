import {
  cityOfTimeZone,
  formatTime,
  formatUpcomingDay,
  type HourCycle,
  shortZoneName,
  zonesShowSameTime,
} from '#lib/date-format'
import type { SeatMode } from '#lib/events/schema'
import type { Pools } from '#lib/events/view'
import { t } from '#lib/translation/t'
import { formatCount } from '#lib/wording'

type Seats = { going: number; capacity: number | null; offered?: number; pools?: Pools | null }

/** An event's seat counts as a list: one each for in person and online if it has separate seats, otherwise just one. */
const poolsOf = (seats: Seats): readonly Seats[] => (seats.pools ? Object.values(seats.pools) : [seats])

export function peopleCountText(count: number): string {
  return formatCount(count, 'person', 'people')
}

/** A count such as "1 RSVP" or "12 RSVPs". Past events show it if their attendance wasn't counted. */
export function rsvpCountText(count: number): string {
  return formatCount(count, t('RSVP'))
}

export function seats(count: number): string {
  return formatCount(count, 'seat')
}

/** Whether the event has no free seat, in person or online, so that the next RSVP goes on the waitlist. */
export function isFull(seats: Seats): boolean {
  return poolsOf(seats).every(({ going, capacity, offered = 0 }) => capacity !== null && going + offered >= capacity)
}

/** The number of free seats; null if they are unlimited. */
export function freeSeatCount(seats: Seats): number | null {
  const free = poolsOf(seats).map(({ going, capacity, offered = 0 }) =>
    capacity === null ? null : Math.max(0, capacity - going - offered),
  )
  return free.reduce((sum, one) => (sum === null || one === null ? null : sum + one), 0)
}

/** A label such as "12 going" or "4 of 20 seats taken". If the capacity was cut below the guests: "3 going, 1 seat". */
export function seatsTakenLabel({ going, capacity }: Seats): string {
  if (capacity === null) return `${going} going`
  return going > capacity ? `${going} going, ${seats(capacity)}` : `${going} of ${seats(capacity)} taken`
}

/** A label such as "16 seats left" or "Full", or "12 going" if seats are unlimited. */
export function seatsLeftLabel(event: Seats): string {
  const free = freeSeatCount(event)
  if (free === null) return `${event.going} going`
  return free === 0 ? t('Full') : `${seats(free)} left`
}

/** Like `seatsLeftLabel`, but empty instead of “0 going”, which would discourage people. */
export function seatsLeftLabelOrEmpty(event: Seats): string {
  return event.going === 0 && freeSeatCount(event) === null ? '' : seatsLeftLabel(event)
}

export const waitlistExplanation = () =>
  t(
    'If a seat opens up, the next person on the waitlist gets it. On the last day, we offer it by email with a deadline, and from 2 hours before the start, the waitlist doesn’t move.',
  )

/** Names the seats that became free for someone: "A seat", "3 seats", "An online seat", "2 in-person seats". */
export function freedSeatsText(count: number, mode: SeatMode | null): string {
  if (count === 1) return mode ? `An ${mode} seat` : t('A seat')
  return `${count} ${mode ? `${mode} ` : ''}seats`
}

/** Formats a deadline in the event's time zone, and adds the reader's local time in parentheses if it differs. */
export function formatDeadline(until: Date, timeZone: string, hourCycle: HourCycle, readerZone: string | null): string {
  const timeIn = (zone: string) => `${formatUpcomingDay(until, zone)}, ${formatTime(until, zone, hourCycle)}`
  const here = `${timeIn(timeZone)} ${shortZoneName(timeZone)}`
  if (readerZone === null || zonesShowSameTime(until, timeZone, readerZone)) return here
  return `${here} (${timeIn(readerZone)} in ${cityOfTimeZone(readerZone)})`
}
