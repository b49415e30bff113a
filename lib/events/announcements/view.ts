import type { EventPageView } from '#lib/events/view'

/** The data for an invitation's page. Invitations get forwarded, so `event` has only what visitors may see. */
export type InvitationView = {
  event: EventPageView
  /** Whether a member opened someone else's invitation. The other fields are then about that member. */
  forwarded: boolean
  email: string
  /** Empty if the guest's name is unknown. */
  name: string
  state: 'going' | 'waitlisted' | 'to-approve' | 'ended' | null
  /** The message that says why RSVPs are no longer possible; null while they are. */
  closed: string | null
}

/** The RSVP that an invitation cookie points to. It reveals no more than the invitation's page does. */
export type RememberedSeat = { name: string; email: string; state: 'going' | 'waitlisted' | 'to-approve' }
