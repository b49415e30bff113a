import type { EventRole } from '#domains/events/roles/rules'
import type { Event, Rsvp } from '#lib/db/generated/client'

/** An event before or after a change. */
export type EventVersion = Omit<Event, 'summaryTree'>

/** An RSVP that is not canceled. */
export type Guest = Rsvp & { person: { email: string } }

export type RoleHolder = { email: string; role: EventRole }

/**
 * Someone who was invited and has no RSVP. `id` is their subscription's, or else their own. For an imported guest, it is the
 * RSVP request's, and `askedFrom` names the source of the imported list.
 */
export type InviteeWithoutRsvp = {
  id: string
  email: string
  name: string | null
  askedFrom: string | null
  isSubscriber: boolean
  getsNoEmails: boolean
}

/**
 * A kind of record that depends on an event: `invitations` (sent ones), `writing` (topics or notes), or `people` (any
 * other record of a person, such as an RSVP, a role or a message).
 */
export type Dependency = 'invitations' | 'writing' | 'people'

/** The data besides the event itself that is needed to compute the consequences of a change. */
export type ChangeContext = {
  now: Date
  /** The event's `overAt` after the change. */
  overAt: Date
  /** The RSVPs that aren't canceled, in waitlist order. */
  guests: readonly Guest[]
  walkIns: number
  /** Whether anyone is recorded as having attended, or has rated the event on the board. */
  hasAttendance: boolean
  /** Stricter than `hasAttendance`: one person who only waited on the board doesn't count. */
  peopleMet: boolean
  /** People with a role, except the organizer who makes the change. */
  roleHolders: readonly RoleHolder[]
  invited: readonly InviteeWithoutRsvp[]
  /** The kinds of records that depend on the event. Loaded only if the change is a removal; otherwise empty. */
  dependencies: readonly Dependency[]
  /** Scheduled messages whose sending has not started. */
  messages: readonly { id: string; subject: string; sendAt: Date | null }[]
  /** Sent messages, of which `waiting` emails wait for a limit. */
  waitingMessages: readonly { id: string; subject: string; waiting: number }[]
  /** The subjects of the sent messages on the guests' RSVP pages. Empty for an event that stays in the past. */
  rsvpPageSubjects: readonly string[]
  /** Whether the notes are published, so that guests get them after the end. */
  hasNotes: boolean
  /** Which of the event's two places, the old and the new, have saved directions, a door code or a photo. */
  knownPlaces: readonly string[]
  /** The kinds of webhook message that at least one active webhook subscribes to. */
  webhookKinds: readonly string[]
}
