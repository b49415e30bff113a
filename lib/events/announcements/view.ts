import type { EventPageView } from '../view.ts'

/** The page of an invitation. Anyone may get to see it, so it has the event as visitors do. */
export type InvitationView = {
  event: EventPageView
  /** Whether a member opened someone else's invitation. The other fields are then about that member. */
  forwarded: boolean
  email: string
  /** Empty if we don't know it. */
  name: string
  /** Null if they have no RSVP. */
  state: 'going' | 'waitlisted' | 'to-approve' | 'ended' | null
  /** Why it is too late; null if it isn't. */
  closed: string | null
}

/** The RSVP that a browser made with an invitation. It shows no more than the invitation's page. */
export type RememberedSeat = { name: string; state: 'going' | 'waitlisted' | 'to-approve' }
