import { checkEventAcceptsRsvps } from '#domains/events/rules'
import type { EventStatus } from '#domains/events/rules-status'
import type { SeatMode } from '#domains/events/schema'
import { hourMs } from '#lib/time/lengths'

export type SeatStatus = 'going' | 'waitlisted'

/** A group of seats with its own capacity and waitlist. `all` is for an event with only one group. */
export type Pool = 'all' | SeatMode

/** A party on the waitlist: a guest and their plus-ones. */
export type WaitingParty = {
  /** The id of the RSVP. */
  id: string
  pool: Pool
  /** How many seats they need together. */
  size: number
  /** For a party that waits to switch between in person and online, the pool of its current seats. Otherwise null. */
  from: Pool | null
  /** The deadline of the party's seat offer; null if it has no offer. */
  offeredUntil: Date | null
}

/** An event's capacity, taken seats and waitlist: everything needed to decide who gets a seat. */
export type SeatPlan = {
  status: EventStatus
  startsAt: Date
  overAt: Date
  /** `taken` includes seats that are offered to someone. The capacity is null if seats are unlimited. */
  pools: Readonly<Partial<Record<Pool, { capacity: number | null; taken: number }>>>
  /** The waitlists of all pools, in order. */
  queue: readonly WaitingParty[]
  /** The number of RSVPs that an organizer still has to approve. They are on no waitlist. */
  unapproved: number
}

/** Offers of a seat end this many ms before the start, at the latest. */
export const offersEndMs = 2 * hourMs

/**
 * What happens to a seat that becomes free now. `given`: the next party on the waitlist gets it. `offered`: from 24
 * hours before the start, that party must accept it, since they may have other plans. `given-late`: from 2 hours
 * before the start, there is no time for an offer, so they get it. `left-free`: after the start, it goes to whoever asks.
 */
export function freedSeatPolicyOf(startsAt: Date, now: Date): FreedSeatPolicy {
  const left = startsAt.getTime() - now.getTime()
  if (left > 24 * hourMs) return 'given'
  if (left > offersEndMs) return 'offered'
  return left > 0 ? 'given-late' : 'left-free'
}

type FreedSeatPolicy = 'given' | 'offered' | 'given-late' | 'left-free'

/** Whether a waiting party gets a free seat only by asking. A late switch would take away the seat that they plan to use. */
function mustAskForSeat({ from }: WaitingParty, policy: FreedSeatPolicy): boolean {
  return policy === 'left-free' || (policy === 'given-late' && from !== null)
}

/** Whether an offer lasts until two hours before the start, and so becomes a seat then. An offer to switch never does. */
export function offerBecomesSeat(startsAt: Date, offer: { offeredUntil: Date | null; isSwitch: boolean }): boolean {
  return offer.offeredUntil !== null && !offer.isSwitch && +offer.offeredUntil >= +startsAt - offersEndMs
}

/** Whether a party gets its offered seat now without accepting it. That also holds if the job runs late. */
function isOfferDueAsSeat(
  { startsAt }: SeatPlan,
  { offeredUntil, from }: WaitingParty,
  policy: FreedSeatPolicy,
): boolean {
  if (policy === 'offered') return false
  return policy === 'given' || offerBecomesSeat(startsAt, { offeredUntil, isSwitch: from !== null })
}

export function seatPoolOf(event: { separateSeats: boolean }, mode: string | null): Pool {
  if (!event.separateSeats) return 'all'
  return mode === 'online' ? 'online' : 'in-person'
}

export function freeSeats(plan: Pick<SeatPlan, 'pools'>, pool: Pool): number {
  const seats = plan.pools[pool]
  if (!seats) return 0
  return seats.capacity === null ? Number.POSITIVE_INFINITY : Math.max(0, seats.capacity - seats.taken)
}

/** Whether a waiting party can be seated within the limit: on free seats, or on those offered to it. */
export function hasRoomFor(plan: Pick<SeatPlan, 'pools'>, party: Omit<WaitingParty, 'id' | 'from'>): boolean {
  return party.offeredUntil !== null || party.size <= freeSeats(plan, party.pool)
}

/** Whether this RSVP waits without an offer, although enough seats are free. Its guest gets them by asking. */
export function mayTakeFreeSeats(plan: SeatPlan, rsvpId: string): boolean {
  return plan.queue.some((party) => party.id === rsvpId && party.offeredUntil === null && hasRoomFor(plan, party))
}

/** Whether anyone has a seat or waits for one. */
export function hasGuests({ pools, queue, unapproved }: Pick<SeatPlan, 'pools' | 'queue' | 'unapproved'>): boolean {
  return queue.length + unapproved > 0 || Object.values(pools).some(({ taken }) => taken > 0)
}

/** Seats a new party if enough seats are free and no waitlisted party is due them. Otherwise waitlists it. */
export function decideSeatStatus(
  plan: SeatPlan,
  { pool, size }: Pick<WaitingParty, 'pool' | 'size'>,
  now: Date,
): SeatStatus {
  const policy = freedSeatPolicyOf(plan.startsAt, now)
  const free = freeSeats(plan, pool)
  const isWanted = plan.queue.some(
    (waiting) =>
      waiting.pool === pool &&
      waiting.size <= free &&
      waiting.offeredUntil === null &&
      !mustAskForSeat(waiting, policy),
  )
  return size <= free && !isWanted ? 'going' : 'waitlisted'
}

/** Whether an approved guest who has a seat in the room, or waits for one, would get seats online for their party now. */
export function mayJoinOnlineInstead(
  { event, plan, now }: { event: { separateSeats: boolean }; plan: SeatPlan; now: Date },
  rsvp: { status: string; mode: string | null; wantedMode: string | null; plusOnes: number; awaitsApproval: boolean },
): boolean {
  if (seatPoolOf(event, rsvp.mode) !== 'in-person' || !checkEventAcceptsRsvps(plan, now).ok) return false
  if (rsvp.status === 'cancelled' || rsvp.awaitsApproval || rsvp.wantedMode) return false

  return decideSeatStatus(plan, { pool: 'online', size: 1 + rsvp.plusOnes }, now) === 'going'
}

/** A copy of the seat plan with a new party added: seated, or at the end of the waitlist. */
export function seatPlanWithNewParty(plan: SeatPlan, party: WaitingParty, status: SeatStatus): SeatPlan {
  const seats = plan.pools[party.pool]
  if (!seats || status === 'waitlisted') return { ...plan, queue: [...plan.queue, party] }
  return { ...plan, pools: { ...plan.pools, [party.pool]: { ...seats, taken: seats.taken + party.size } } }
}

/** Admits several parties, one after the other. Returns those that get seats. */
export function selectPartiesToSeat(plan: SeatPlan, parties: readonly WaitingParty[], now: Date): WaitingParty[] {
  let current = plan
  return parties.filter((party) => {
    const status = decideSeatStatus(current, party, now)
    current = seatPlanWithNewParty(current, party, status)
    return status === 'going'
  })
}

/** Whether a guest who undoes a cancellation is seated or waitlisted. They count as a new party. */
export function statusAfterUndo(
  { event, plan, now }: { event: { separateSeats: boolean }; plan: SeatPlan; now: Date },
  rsvp: { mode: string | null; plusOnes: number; awaitsApproval: boolean },
): SeatStatus {
  if (rsvp.awaitsApproval) return 'waitlisted'
  const party = { pool: seatPoolOf(event, rsvp.mode), size: 1 + rsvp.plusOnes }
  return decideSeatStatus(plan, party, now)
}

/** The changes to make to the waitlist now. Each list is in waitlist order. */
export type WaitlistMoves = {
  /** Parties that get their seats. */
  seated: readonly WaitingParty[]
  /** Parties whose seats are held until they accept or the offer expires. */
  offered: readonly WaitingParty[]
  expired: readonly WaitingParty[]
}

/**
 * Decides who on the waitlist gets a seat or an offer now: always the first party that fits the free seats. `asking`
 * lists the RSVPs of guests who are claiming a free or offered seat; they get it ahead of the others.
 */
export function computeWaitlistPromotions(plan: SeatPlan, now: Date, asking: readonly string[] = []): WaitlistMoves {
  const moves = { seated: [] as WaitingParty[], offered: [] as WaitingParty[], expired: [] as WaitingParty[] }
  if (!checkEventAcceptsRsvps(plan, now).ok) return moves
  const stage = freedSeatPolicyOf(plan.startsAt, now)
  const taken = new Map(Object.entries(plan.pools).map(([pool, seats]) => [pool, seats.taken]))
  const take = (pool: Pool, size: number) => taken.set(pool, (taken.get(pool) ?? 0) + size)
  const fits = ({ pool, size }: WaitingParty) =>
    size <= (plan.pools[pool]?.capacity ?? Number.POSITIVE_INFINITY) - (taken.get(pool) ?? 0)
  const waiting = new Set(plan.queue)
  const seat = (one: WaitingParty) => {
    waiting.delete(one)
    moves.seated.push(one)
    if (one.offeredUntil === null) take(one.pool, one.size)
    if (one.from !== null) take(one.from, -one.size)
  }
  for (const one of plan.queue) {
    const asks = asking.includes(one.id)
    if (one.offeredUntil === null) {
      if (asks && fits(one)) seat(one)
    } else if (asks || isOfferDueAsSeat(plan, one, stage)) seat(one)
    else {
      waiting.delete(one)
      if (one.offeredUntil > now) continue
      moves.expired.push(one)
      take(one.pool, -one.size)
    }
  }
  const next = () => {
    for (const one of waiting) {
      if (!fits(one) || mustAskForSeat(one, stage)) continue
      if (stage !== 'offered') {
        seat(one)
        // The seats that this party gave up may fit someone earlier on the waitlist, so start over.
        if (one.from !== null) return true
      } else {
        waiting.delete(one)
        moves.offered.push(one)
        take(one.pool, one.size)
      }
    }
    return false
  }
  while (next());
  return moves
}
