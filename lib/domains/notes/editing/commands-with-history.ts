import { lockUpcomingEvents } from '#domains/events/store'
import * as store from '#domains/notes/store'
import { markChangedItemsTaken } from '#domains/notes/store-taken-items'
import { checkMayPublishNotes } from '#domains/notes/text/rules-start-and-publish'
import { createVersions, saveVersion } from '#domains/site/store-text-versions'
import { readDatabaseTime, type Tx } from '#lib/db/client'
import type { Rendered } from '#lib/markdown/render'

export const versionOwnerOf = (notesId: string) => ({ notesId, entryId: null })

/** Updates notes and stores the old and new text as versions. False if the notes have changed since `before`. */
export async function updateNotesWithHistory(
  tx: Tx,
  eventId: string,
  before: store.SavedNotes,
  change: store.NotesChange & { text: Rendered },
  authorId: string | null,
  saveId?: string,
): Promise<boolean> {
  await store.lockNotes(tx, eventId)
  if (!(await store.updateNotes(tx, eventId, before.revision, change))) return false

  await markChangedItemsTaken(tx, eventId, before.markdown, change.text.markdown)

  const after = { markdown: change.text.markdown, revision: before.revision + 1, updatedAt: change.now, saveId }
  await saveVersion(tx, versionOwnerOf(eventId), before, null)
  await saveVersion(tx, versionOwnerOf(eventId), after, authorId)
  return true
}

/** Creates or replaces notes in bulk, for imports. Notes that may not be published become drafts. Emails no one. */
export async function upsertManyNotes(tx: Tx, wanted: readonly store.NewNotes[]): Promise<void> {
  if (wanted.length === 0) return

  // Publishing also writes to the event. To avoid deadlocks, an event is always locked before its notes.
  const eventIds = wanted.map(({ eventId }) => eventId)
  await lockUpcomingEvents(tx, eventIds)

  const events = await store.readEventPrivacySettings(tx, eventIds)
  const all = wanted.map((notes) => {
    const own = events.filter(({ id }) => id === notes.eventId)
    return checkMayPublishNotes(notes.text.markdown, own).ok ? notes : { ...notes, publishedAt: null }
  })
  const saved = { revision: 1, updatedAt: await readDatabaseTime(tx) }
  const made = await store.createManyNotes(tx, all, saved)
  const { fresh = [], existing = [] } = Object.groupBy(all, ({ eventId }) => (made.has(eventId) ? 'fresh' : 'existing'))
  const versions = fresh.map(({ eventId, text: { markdown } }) => ({ ...versionOwnerOf(eventId), markdown, ...saved }))
  await createVersions(tx, versions, null)

  const boards = await tx.board.findMany({ where: { id: { in: [...made] } }, select: { id: true } })
  const withBoard = fresh.filter(({ eventId }) => boards.some(({ id }) => id === eventId))
  for (const { eventId, text } of withBoard) await markChangedItemsTaken(tx, eventId, '', text.markdown)

  for (const { eventId, ...notes } of existing) {
    await store.lockNotes(tx, eventId)
    const before = (await store.readEventWithNotes(tx, { id: eventId }))?.notes
    const status = notes.publishedAt ? 'published' : 'draft'
    if (before)
      await updateNotesWithHistory(tx, eventId, before, { ...notes, status, now: await readDatabaseTime(tx) }, null)
  }
}
