import type { EventPageView } from '#domains/events/view'

/** The data for an invitation's page. Invitations get forwarded, so `event` has only what visitors may see. */
export type InvitationView = {
  event: EventPageView
  /** Whether a member opened someone else's invitation. The other fields are then about that member. */
  forwarded: boolean
  /** Whether the press that saves the seat also names it in that browser. */
  givesSeat: boolean
  email: string
  /** Empty if the guest's name is unknown. */
  name: string
  state: 'going' | 'waitlisted' | 'to-approve' | 'ended' | null
  /** Show it only in the guest's own browser. */
  plusOnes: number
  /** Whether “Show my name” starts checked. */
  named: boolean
  /** Set if they said that they can't make it, and have no RSVP. */
  declined: { getsNotes: boolean; hasRole: boolean } | null
  /** The message that says why RSVPs are no longer possible; null while they are. */
  closed: string | null
}

/** The RSVP that a browser's cookie points to. */
export type RememberedSeat = {
  name: string
  /** Never shown: a link to the call doesn't reveal it, and others may use the same browser. */
  email: string
  state: 'going' | 'waitlisted' | 'to-approve'
  /** `invitation-cookie` also stands for a seat that an invitation named. */
  by: 'seat-cookie' | 'invitation-cookie'
  /** The personal link to the call. Null unless the seat is online, and came from a link that opens the call. */
  joinPath: string | null
}
