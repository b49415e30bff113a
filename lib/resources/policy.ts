import { type Actor, isOrganizer } from '#lib/auth/actor'

/** Only organizers edit the library. */
export function mayEditLibrary(actor: Actor): boolean {
  return isOrganizer(actor)
}

/** Everyone can read published library pages; only organizers read drafts. */
export function mayReadEntry(actor: Actor, entry: { status: 'draft' | 'published' }): boolean {
  return entry.status === 'published' || mayEditLibrary(actor)
}
