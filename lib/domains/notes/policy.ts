import { maySeeEvent } from '#domains/events/policy'
import { type EventStatus, isPublicEvent } from '#domains/events/rules-status'
import { type Actor, isOrganizer } from '#lib/auth/actor'

type Moderated = { moderatorIds: readonly string[]; event: { status: EventStatus } }

/** Organizers and a published event’s moderators may edit notes. `checkMayEditNotes` also lets note-takers edit a draft. */
export function mayEditNotes(actor: Actor, { event, moderatorIds }: Moderated): boolean {
  if (!maySeeEvent(actor, event)) return false
  return isOrganizer(actor) || (actor.kind === 'member' && moderatorIds.includes(actor.id))
}

export function mayPublishNotes(actor: Actor): boolean {
  return isOrganizer(actor)
}

/** Everyone can read published notes, unless their event is a draft. Only editors can read other notes. */
export function mayReadNotes(
  actor: Actor,
  { status, event }: { status: 'draft' | 'published'; event: { status: EventStatus; moderatorIds: readonly string[] } },
): boolean {
  const isPublic = status === 'published' && isPublicEvent(event)
  return isPublic || mayEditNotes(actor, { event, moderatorIds: event.moderatorIds })
}
