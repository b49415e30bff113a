import { withOnlyPlaceOrMeetingLink } from '#domains/events/rules'
import {
  computeWaitlistPromotions,
  freedSeatPolicyOf,
  offerBecomesSeat,
  offersEndMs,
  type Pool,
  type SeatPlan,
  seatPoolOf,
  selectPartiesToSeat,
} from '#domains/events/seats-and-waitlist/rules'
import type { ChangeContext, EventVersion, Guest } from './rules-input-types.ts'

/** What a change does to seats. The lists hold the ids of RSVPs. */
export type SeatChanges = {
  /** Guests who lose their seat, because their kind of seat (in person or online) is removed and the other is full. */
  unseated: string[]
  /** Guests who move to the end of the waitlist: the `unseated`, then those who waited for a removed kind of seat. */
  requeued: string[]
  /** Guests whose seat offers are withdrawn. They stay on the waitlist. */
  withdrawn: string[]
  /** Guests whose seat offers now end 2 hours before the new start. */
  withNewDeadline: string[]
  /** Guests who are approved because the event no longer requires approval. */
  approved: string[]
  /** Guests on the waitlist who get a seat or an offer. */
  promoted: string[]
  /** How many seated people exceed the new capacity. Lowering the capacity never takes a seat away. */
  excess: number
}

/** If an online event gets separate in-person and online seats, guests who never chose between them stay online. */
export function seatModeAfterChange(before: EventVersion, after: EventVersion, mode: string | null): string | null {
  return mode ?? (after.separateSeats && before.mode === 'online' ? 'online' : null)
}

const idsOf = (rsvps: readonly { id: string }[]) => rsvps.map(({ id }) => id)
const partySizeOf = ({ plusOnes }: Guest) => 1 + plusOnes

export function seatChangesOf(
  before: EventVersion,
  after: EventVersion,
  { now, walkIns, ...situation }: ChangeContext,
): SeatChanges {
  const guests = (now < after.overAt ? situation.guests : []).map((guest) => ({
    ...guest,
    mode: seatModeAfterChange(before, after, guest.mode),
    ...(guest.wantedMode && !after.separateSeats && { wantedMode: null, offeredUntil: null }),
  }))
  const pools: SeatPlan['pools'] = after.separateSeats
    ? { 'in-person': { capacity: after.capacity, taken: walkIns }, online: { capacity: after.onlineSeats, taken: 0 } }
    : { all: { capacity: after.capacity, taken: walkIns } }
  const seatsIn = (pool: Pool) => pools[pool] ?? { capacity: 0, taken: 0 }
  const wanted = (guest: Guest) => seatPoolOf(after, guest.wantedMode ?? guest.mode)
  const tryTakeSeats = (guest: Guest): boolean => {
    const seats = seatsIn(wanted(guest))
    if (seats.capacity !== null && seats.taken + partySizeOf(guest) > seats.capacity) return false
    seats.taken += partySizeOf(guest)
    return true
  }
  const { displaced = [], staying = [] } = Object.groupBy(guests, ({ mode }) =>
    losesSeatMode(before, after, mode) ? 'displaced' : 'staying',
  )
  for (const guest of staying)
    if (guest.status === 'going') seatsIn(seatPoolOf(after, guest.mode)).taken += partySizeOf(guest)
  const isResized = before.capacity !== after.capacity || before.onlineSeats !== after.onlineSeats
  const excess = Object.values(pools).reduce(
    (sum, { capacity, taken }) => sum + Math.max(0, taken - (capacity ?? taken)),
    0,
  )

  const closes = +after.startsAt - offersEndMs
  const offered = guests.filter(({ offeredUntil }) => offeredUntil !== null)
  const mayOffer = after.status === 'published' && closes > +now
  const held = new Set(offered.filter((guest) => mayOffer && staying.includes(guest) && tryTakeSeats(guest)))

  // If one kind of seat (in person or online) is removed, guests who were already waiting for the other kind get its
  // free seats before the displaced guests do, except at a hybrid event.
  const waiting = staying.filter((guest) => guest.status === 'waitlisted' && !guest.awaitsApproval && !held.has(guest))
  const waitlistMoves = after.status === 'published' && freedSeatPolicyOf(after.startsAt, now) !== 'left-free'
  const first = after.mode === 'hybrid' || !waitlistMoves ? [] : waiting.filter(tryTakeSeats)
  const unseated = displaced.filter((guest) => guest.status === 'going' && !tryTakeSeats(guest))
  for (const guest of first) seatsIn(wanted(guest)).taken -= partySizeOf(guest)
  const requeued = [...unseated, ...displaced.filter(({ status }) => status !== 'going')]

  const approved = before.approves && !after.approves ? guests.filter(({ awaitsApproval }) => awaitsApproval) : []
  const partyOf = (guest: Guest) => ({
    id: guest.id,
    pool: wanted(guest),
    size: partySizeOf(guest),
    from: guest.wantedMode ? seatPoolOf(after, guest.mode) : null,
    offeredUntil: held.has(guest) ? guest.offeredUntil : null,
  })
  const inLine = [...staying.filter(({ status, wantedMode }) => status !== 'going' || wantedMode), ...requeued]
  const plan = { ...after, pools, queue: inLine.filter((guest) => !guest.awaitsApproval).map(partyOf), unapproved: 0 }
  const admitted = idsOf(selectPartiesToSeat(plan, approved.map(partyOf), now))
  const queue = inLine.filter((guest) => !guest.awaitsApproval || approved.length > 0).map(partyOf)
  const moves = computeWaitlistPromotions({ ...plan, queue }, now, admitted)
  return {
    unseated: idsOf(unseated),
    requeued: idsOf(requeued),
    withdrawn: idsOf(offered.filter((guest) => !held.has(guest))),
    withNewDeadline: idsOf([...held].filter((guest) => needsNewDeadline(guest, before.startsAt, after.startsAt, now))),
    approved: idsOf(approved),
    promoted: idsOf([...moves.seated, ...moves.offered]),
    excess: isResized ? excess : 0,
  }
}

/** Whether the change removes a guest's kind of seat (in person or online), so that they need the other kind. */
function losesSeatMode(before: EventVersion, after: EventVersion, mode: string | null): boolean {
  const [was, is] = [withOnlyPlaceOrMeetingLink(before, mode).mode, withOnlyPlaceOrMeetingLink(after, mode).mode]
  if (was === is || was === 'hybrid') return false
  return is !== 'hybrid' || (before.separateSeats && was === 'online')
}

/** Whether an offer must now end two hours before the new start: it would last longer, or its email has promised a seat. */
function needsNewDeadline({ offeredUntil, wantedMode }: Guest, oldStart: Date, newStart: Date, now: Date): boolean {
  const lateByMs = Number(offeredUntil) - (+newStart - offersEndMs)
  if (lateByMs >= 0) return lateByMs > 0

  const wasPromised = offerBecomesSeat(oldStart, { offeredUntil, isSwitch: wantedMode !== null })
  return wasPromised && freedSeatPolicyOf(newStart, now) === 'offered'
}
