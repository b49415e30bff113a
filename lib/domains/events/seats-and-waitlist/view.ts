import type { SeatMode } from '#domains/events/schema'
import type { EventPageView, Pools } from '#domains/events/view'
import { t } from '#lib/translation/t'
import { offerBecomesSeat } from './rules.ts'

type Seats = {
  going: number
  capacity: number | null
  offered?: number
  pools?: Pools | null
}

/** An event's seat counts as a list: one each for in person and online if it has separate seats, otherwise just one. */
const poolsOf = (seats: Seats): readonly Seats[] => (seats.pools ? Object.values(seats.pools) : [seats])

/** A count such as "1 RSVP" or "12 RSVPs". Past events show it if their attendance wasn't counted. */
export function rsvpCountText(count: number): string {
  return t('{count, plural, one {# RSVP} other {# RSVPs}}', { count })
}

export function seats(count: number): string {
  return t('{count, plural, one {# seat} other {# seats}}', { count })
}

/** Whether the next RSVP goes on the waitlist, in person and online. */
export function isFull(seats: Seats): boolean {
  return freeSeatCount(seats) === 0
}

export function hasFreeSeats(seats: Seats, count: number): boolean {
  const free = freeSeatCount(seats)
  return free === null || free >= count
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
  if (capacity === null) return t('{count} going', { count: going })
  return going > capacity
    ? t('{going} going, {capacity, plural, one {# seat} other {# seats}}', { going, capacity })
    : t('{going} of {capacity, plural, one {# seat} other {# seats}} taken', { going, capacity })
}

/** A label such as "16 seats left" or "Full", or "12 going" if seats are unlimited. */
export function seatsLeftLabel(event: Seats): string {
  const free = freeSeatCount(event)
  if (free === null) return t('{count} going', { count: event.going })
  return free === 0 ? t('Full') : t('{count, plural, one {# seat left} other {# seats left}}', { count: free })
}

/** Like `seatsLeftLabel`, but empty instead of “0 going”, which would discourage people. */
export function seatsLeftLabelOrEmpty(event: Seats): string {
  return event.going === 0 && freeSeatCount(event) === null ? '' : seatsLeftLabel(event)
}

/** Whether the seats that the guest waits for are free. That happens only when it is too late to give them unasked. */
export function waitsForFreeSeats(event: EventPageView): boolean {
  const { mine, pools } = event
  if (!mine || (mine.state !== 'waitlisted' && !mine.wanted)) return false

  return hasFreeSeats(pools?.[mine.wanted ?? mine.mode ?? 'in-person'] ?? event, 1 + mine.plusOnes)
}

/** Whether someone waits for the kind of seat that the viewer has. */
export function othersWaitForMySeat(event: EventPageView): boolean {
  return (event.pools?.[event.mine?.mode ?? 'in-person'] ?? event).waiting > 0
}

export const waitlistExplanation = () =>
  t(
    'If a seat opens up, the next person on the waitlist gets it. On the last day, we offer it by email with a deadline, until 2 hours before the start. After that, they get it at once.',
  )

export function seatsOpenedUpText(count: number, mode: SeatMode | null): string {
  if (!mode) return t('{count, plural, one {A seat opened up for you.} other {# seats opened up for you.}}', { count })
  return mode === 'online'
    ? t('{count, plural, one {An online seat opened up for you.} other {# online seats opened up for you.}}', { count })
    : t('{count, plural, one {An in-person seat opened up for you.} other {# in-person seats opened up for you.}}', {
        count,
      })
}

/** Whether a new RSVP is offered the waitlist. Never with approval, where an organizer decides first. */
export function offersWaitlist(event: Seats & { approves: boolean }): boolean {
  return isFull(event) && !event.approves
}

/** The words on every link to an event's RSVP form, and above that form. */
export function seatOfferLabel(event: Seats & { approves: boolean }): string {
  if (offersWaitlist(event)) return t('Join the waitlist')

  return event.approves ? t('Ask for a seat') : t('Save a seat')
}

/** What happens if a guest doesn't answer an offer, for its email and its page. */
export function unansweredOfferText(startsAt: Date, offer: { offeredUntil: Date; isSwitch: boolean }): string {
  if (offer.isSwitch) return t('If you don’t, you keep the seat you have.')

  return offerBecomesSeat(startsAt, offer)
    ? t('After that, the seat is yours anyway, so tell us if you can’t make it.')
    : t('After that, it goes to the next person, and you leave the waitlist.')
}
