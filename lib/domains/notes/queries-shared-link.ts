import { isPublicEvent } from '#domains/events/rules-status'
import { checkToken, makeToken, neverExpires, readToken, type TokenScope } from '#lib/auth/token'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import type { EventWithNotes } from './store.ts'

// The link to notes that are shared, but not published.

/** The signature covers when sharing began. So edits keep the link, and sharing again makes a new one. */
function tokenScopeOf(eventId: string, sharedAt: Date): TokenScope {
  return { purpose: 'shared-notes', subject: eventId, generation: sharedAt.getTime() }
}

/** The address of an event's notes. While they are shared, it has their key. */
export function notesUrlOf(event: { id: string; slug: string }, { sharedAt }: { sharedAt: Date | null }): string {
  if (!sharedAt) return env().siteUrl + paths.notes(event.slug)

  const key = makeToken(event.id, neverExpires, tokenScopeOf(event.id, sharedAt))
  return env().siteUrl + paths.sharedNotes(event.slug, key)
}

/** Whether this key opens an event's notes. Like published notes, shared ones are hidden while their event is a draft. */
export function opensSharedNotes(key: string, { event, notes }: EventWithNotes): boolean {
  const token = readToken(key)
  if (!token || !notes?.sharedAt || !isPublicEvent(event)) return false

  return checkToken(token, tokenScopeOf(event.id, notes.sharedAt), new Date()) === 'good'
}
