import { type Actor, isOrganizer } from '../auth/actor.ts'
import { maySeeEvent } from '../events/policy.ts'

type Moderated = { moderatorIds: readonly string[]; event: { status: string } }

/** Organizers and a published event’s moderators edit the notes. `judgeEditor` adds its note-takers, for the draft. */
export function mayEditNotes(actor: Actor, { event, moderatorIds }: Moderated): boolean {
  if (!maySeeEvent(actor, event)) return false
  return isOrganizer(actor) || (actor.kind === 'member' && moderatorIds.includes(actor.id))
}

/** Only organizers publish and unpublish notes. */
export function mayPublishNotes(actor: Actor): boolean {
  return isOrganizer(actor)
}

/** Everyone can read published notes, unless their event is a draft. Other notes are for their editors. */
export function mayReadNotes(
  actor: Actor,
  { status, event }: { status: 'draft' | 'published'; event: { status: string; moderatorIds: readonly string[] } },
): boolean {
  const isPublic = status === 'published' && event.status !== 'draft'
  return isPublic || mayEditNotes(actor, { event, moderatorIds: event.moderatorIds })
}
