import type { Root } from 'hast'
import type { Tx } from '../../db/client.ts'
import { sectionsOf } from './rules.ts'
import { addressTopics, type SavedTopic } from './rules-addresses.ts'

/** Whether the saved topics of an event are public. */
export async function areTopicsPublic(tx: Tx, eventId: string): Promise<boolean> {
  return (await tx.notesTopic.count({ where: { eventId, day: { not: null } } })) > 0
}

/** The rows for the topics of notes, given those that were saved before. */
export function topicRowsOf(
  eventId: string,
  { tree }: { tree: Root },
  saved: readonly SavedTopic[] = [],
  arePublic = false,
) {
  return addressTopics(sectionsOf(tree), saved, arePublic).map((topic, at) => ({ ...topic, eventId, position: at + 1 }))
}

/**
 * Saves the topics of notes and, if those are public, their mentions. Call it after each change of the text.
 * @param werePublic - false if the same change has published them
 */
export async function keepTopics(tx: Tx, eventId: string, text: { tree: Root }, werePublic = true): Promise<void> {
  // First, because deleting topics changes the counts of resources.
  await tx.$executeRaw`SELECT mentions_lock() WHERE notes_day(${eventId}::uuid) IS NOT NULL`
  const saved = await tx.notesTopic.findMany({ where: { eventId }, orderBy: { position: 'asc' } })
  const data = topicRowsOf(eventId, text, saved, werePublic && saved.some(({ day }) => day !== null))
  await tx.notesTopic.deleteMany({ where: { eventId } })
  await tx.notesTopic.createMany({ data })
  await tx.$executeRaw`SELECT mentions_of_notes(${eventId}::uuid) WHERE notes_day(${eventId}::uuid) IS NOT NULL`
}
