import type { Event, Rsvp } from '../../db/generated/client.ts'
import type { EventRole } from '../roles/rules.ts'

/** An event before or after a change. */
export type Version = Omit<Event, 'summaryTree'>

/** An RSVP that is not canceled. */
export type Guest = Rsvp & { person: { email: string } }

/** One role of a person at the event. */
export type RoleHolder = { email: string; role: EventRole }

/**
 * Someone who was invited to the event and has not answered. `id` is that of their subscription. For an imported guest who was
 * asked first, it is that of their request, and `askedFrom` says where the list is from.
 */
export type Invitee = { id: string; email: string; name: string | null; askedFrom: string | null }

/**
 * What other records hold of an event: invitations that are out, topics or notes, and any other part that people have in it,
 * such as an RSVP, a role or a message.
 */
export type Tie = 'invitations' | 'writing' | 'people'

/** Everything besides the event that its consequences depend on. */
export type Situation = {
  now: Date
  /** When its board was closed, if that ends the event early at its times after the change. */
  closedAt: Date | null
  /** In the order of the waitlist. */
  guests: readonly Guest[]
  walkIns: number
  /** Whether anyone is recorded as having come, or has rated it on the board. */
  hasAttendance: boolean
  /** Without the organizer who makes the change. */
  helpers: readonly RoleHolder[]
  invited: readonly Invitee[]
  /** Read only for a removal. */
  ties: readonly Tie[]
  /** Messages that have a time, and that no one has been sent yet. */
  messages: readonly { id: string; subject: string; sendAt: Date | null }[]
  /** Whether the notes are published, so that guests get them after the end. */
  hasNotes: boolean
  /** Those of the old and the new place that have directions, a door code or a photo. */
  knownPlaces: readonly string[]
  /** What at least one webhook asks for. */
  webhookKinds: readonly string[]
}
