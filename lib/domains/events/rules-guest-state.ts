/** The states of a confirmed RSVP. */
export const rsvpStates = [
  'going',
  'offered',
  'waitlisted',
  'to-approve',
  'cancelled',
  'declined',
  'removed',
  'blocked',
] as const
export type RsvpState = (typeof rsvpStates)[number]

/** A guest's state at an event. Until they press Confirm, they are `unconfirmed` and have no RSVP. */
export type GuestState = RsvpState | 'unconfirmed'

/** The stored status, which is coarser than `RsvpState`. The API returns both. */
export type RsvpStatus = 'going' | 'waitlisted' | 'cancelled'

export type StateColumns = {
  status: RsvpStatus
  awaitsApproval: boolean
  offeredUntil: Date | null
  cancelledFrom: RsvpStatus | null
}

type Blockable = { removedAt: Date | null }

/**
 * Derives a guest's state from their RSVP. store-guest-state-sql.ts has the SQL version, and a test checks that both agree. A
 * blocked person stays `going` at past events, because blocking cancels only upcoming RSVPs.
 */
export function guestState(rsvp: StateColumns, person: Blockable): RsvpState {
  if (rsvp.status === 'going') return 'going'
  if (rsvp.status === 'waitlisted') {
    if (rsvp.awaitsApproval) return 'to-approve'
    return rsvp.offeredUntil ? 'offered' : 'waitlisted'
  }
  if (person.removedAt) return 'blocked'
  if (rsvp.cancelledFrom) return 'cancelled'
  return rsvp.awaitsApproval ? 'declined' : 'removed'
}

/** Whether a guest is on the waitlist. That includes people who can still accept an offered seat. */
export function isOnWaitlist(state: GuestState): boolean {
  return state === 'waitlisted' || state === 'offered'
}

/** Whether a guest has a seat or may still get one. False for someone without an RSVP. */
export function isActiveRsvp(state: GuestState | undefined): boolean {
  return state !== undefined && (state === 'going' || state === 'to-approve' || isOnWaitlist(state))
}

export function isEndedByOrganizer(state: GuestState): boolean {
  return state === 'declined' || state === 'removed' || state === 'blocked'
}
