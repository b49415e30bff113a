import { type Actor, isOrganizer } from '#lib/auth/actor'

export function mayEditLibrary(actor: Actor): boolean {
  return isOrganizer(actor)
}

export function mayReadEntry(actor: Actor, entry: { status: 'draft' | 'published' }): boolean {
  return entry.status === 'published' || mayEditLibrary(actor)
}
