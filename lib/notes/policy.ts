import { type Actor, isOrganizer } from '../auth/actor.ts'

type Moderated = { moderatorIds: readonly string[] }

/** Organizers and the event’s moderators edit the notes. `judgeEditor` adds its note-takers, for the draft. */
export function mayEditNotes(actor: Actor, event: Moderated): boolean {
  return isOrganizer(actor) || (actor.kind === 'member' && event.moderatorIds.includes(actor.id))
}

/** Only organizers publish and unpublish notes. */
export function mayPublishNotes(actor: Actor): boolean {
  return isOrganizer(actor)
}

/** Everyone can read published notes, unless their event is a draft. Other notes are for their editors. */
export function mayReadNotes(
  actor: Actor,
  notes: { status: 'draft' | 'published'; event: Moderated & { status: string } },
): boolean {
  const isPublic = notes.status === 'published' && notes.event.status !== 'draft'
  return isPublic || mayEditNotes(actor, notes.event)
}
