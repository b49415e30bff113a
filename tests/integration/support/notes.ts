import { publishNotes, stopSharingNotes } from '#domains/notes/editing/commands'
import { sendNotesEmailsNow } from '#domains/notes/editing/commands-emails'
import { getNotesForEditor } from '#domains/notes/queries'
import type { Actor } from '#lib/auth/actor'

/** Publishes notes, and presses Send now. */
export const publishAndSendNow: typeof publishNotes = async (actor, eventId, input) => {
  const published = await publishNotes(actor, eventId, input)
  return published.ok ? sendNotesEmailsNow(actor, eventId) : published
}

/** What a page that is opened now sends with Unpublish and Stop sharing. */
export async function readersOnPage(actor: Actor, eventId: string): Promise<string> {
  const found = await getNotesForEditor(actor, eventId)
  return (found.ok && found.value.notes?.readersKey) || ''
}

/** Presses Stop sharing on a fresh page. */
export async function stopSharing(actor: Actor, eventId: string) {
  return stopSharingNotes(actor, eventId, await readersOnPage(actor, eventId))
}
