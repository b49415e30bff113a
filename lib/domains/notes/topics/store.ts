import type { Root } from 'hast'
import type { Tx } from '#lib/db/client'
import { topicSectionsOf } from './rules.ts'
import { assignTopicSlugs, type SavedTopic } from './rules-slugs.ts'

export async function areTopicsPublic(tx: Tx, eventId: string): Promise<boolean> {
  return (await tx.notesTopic.count({ where: { eventId, day: { not: null } } })) > 0
}

/** Builds the "NotesTopic" rows for notes, reusing the ids and slugs of the topics saved before. */
export function topicRowsOf(
  eventId: string,
  { tree }: { tree: Root },
  saved: readonly SavedTopic[] = [],
  arePublic = false,
) {
  return assignTopicSlugs(topicSectionsOf(tree), saved, arePublic).map((topic, at) => ({
    ...topic,
    eventId,
    position: at + 1,
  }))
}

/**
 * Rebuilds the "NotesTopic" rows and, for public notes, the links they mention. Call it after every change to the text.
 * `werePublic` is false if the notes are being published by this same change.
 */
export async function syncNotesTopics(tx: Tx, eventId: string, text: { tree: Root }, werePublic = true): Promise<void> {
  // For public notes, take `mentions_lock` first, because deleting topics changes the mention counts of resources.
  await tx.$executeRaw`SELECT mentions_lock() WHERE notes_day(${eventId}::uuid) IS NOT NULL`
  const saved = await tx.notesTopic.findMany({ where: { eventId }, orderBy: { position: 'asc' } })
  const data = topicRowsOf(eventId, text, saved, werePublic && saved.some(({ day }) => day !== null))
  await tx.notesTopic.deleteMany({ where: { eventId } })
  await tx.notesTopic.createMany({ data })
  await tx.$executeRaw`SELECT mentions_of_notes(${eventId}::uuid) WHERE notes_day(${eventId}::uuid) IS NOT NULL`
}
