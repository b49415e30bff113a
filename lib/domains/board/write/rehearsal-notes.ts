import type { Id } from '#domains/board/model/state'
import { resetNotesEmails } from '#domains/events/notes-recipients/store-schedule'
import { keepOnlyAsVersion } from '#domains/site/store-text-versions'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'

/** With `fromBoard`, the next closing drafts the notes again. */
const emptyDraft = {
  fromBoard: true,
  markdown: '',
  tree: { type: 'root', children: [] },
  takenBack: [],
  takenIds: [],
  withdrawnHashes: [],
  photos: [],
  recordingUrl: null,
  slidesUrl: null,
  came: null,
} satisfies Prisma.NotesUpdateInput

/**
 * Empties the draft of a board that starts over. Its row stays, because the versions belong to it. A background job would
 * come too late if someone publishes the rehearsal meanwhile. The caller has locked the event.
 */
export async function clearRehearsalNotes(tx: Tx, eventId: Id): Promise<void> {
  await tx.$executeRaw`SELECT FROM "Notes" WHERE "eventId" = ${eventId}::uuid FOR NO KEY UPDATE`
  const notes = await tx.notes.findUnique({ where: { eventId } })
  if (!notes) return

  await keepOnlyAsVersion(tx, { notesId: eventId, entryId: null }, notes)

  // A feed reader that has seen the rehearsal's notes shows the real ones only under a new id.
  const data = { ...emptyDraft, feedId: newId(), revision: notes.revision + 1, updatedAt: await readDatabaseTime(tx) }
  await tx.notes.update({ where: { eventId }, data })
  await tx.notesTopic.deleteMany({ where: { eventId } })

  await resetNotesEmails(tx, eventId)
}
