import type { BoardStateOf } from '#domains/notes/text/rules-remove-items'
import { textOfPhrase } from '#domains/notes/text/rules-text-matching'
import { withdrawnTextHashOf } from '#lib/auth/withdrawn-text-hash'
import type { Tx } from '#lib/db/client'
import { wholeItemKeyOf, withoutListOrHeadingMarker } from '#lib/text/find-in-markdown'
import { readTakenBackTexts } from './store.ts'
import { readTakenIds } from './store-taken-items.ts'

// What was hidden or withdrawn on an event's board.

/** A topic or a line, with the `wholeItemKeyOf` of each of its texts. */
type Item = { id: string; keys: string[]; state: 'visible' | 'hidden' | 'removed' }

export type GoneTexts = {
  stateOf: BoardStateOf
  /** The ids of the hidden and removed items that have one of these texts. */
  idsOf: (texts: readonly string[]) => string[]
}

function stateOfItem(isHidden: boolean, isRemoved: boolean): Item['state'] {
  if (isHidden) return 'hidden'
  return isRemoved ? 'removed' : 'visible'
}

/** The notes below a hidden topic stay visible. Those below a removed topic go with it. */
async function readItems(tx: Tx, boardId: string): Promise<Item[]> {
  const topics = await tx.topic.findMany({ where: { boardId } })
  const lines = await tx.line.findMany({ where: { boardId } })
  const removedTopics = new Set(topics.filter(({ status }) => status === 'removed').map(({ id }) => id))
  const detailsOf = (details: string) =>
    details.split('\n').map((line) => withoutListOrHeadingMarker(line.replace(/^[\s>]+/, '')))

  return [
    ...topics.map(({ id, title, details, hidden }) => ({
      id,
      keys: [title, ...detailsOf(details)].map(wholeItemKeyOf),
      state: stateOfItem(hidden, removedTopics.has(id)),
    })),
    ...lines.map(({ id, text, topicId, hidden, removed }) => ({
      id,
      keys: [wholeItemKeyOf(text)],
      state: stateOfItem(hidden, removed || removedTopics.has(topicId ?? '')),
    })),
  ]
}

/**
 * Null if nothing is gone.
 * @param only - `taken` leaves out withdrawn texts that the notes never took from the board. Otherwise a guest could
 *   delete any line of published notes, by writing the same words and taking them back.
 */
export async function readGoneTexts(tx: Tx, eventId: string, only?: 'taken'): Promise<GoneTexts | null> {
  const items = await readItems(tx, eventId)
  const taken = only && (await readTakenIds(tx, eventId))
  const gone = items.filter(({ id, state }) => state === 'hidden' || (state === 'removed' && (taken?.has(id) ?? true)))
  const takenBack = (await readTakenBackTexts(tx, eventId)).map(textOfPhrase).map(wholeItemKeyOf)
  const notes = only ? null : await tx.notes.findUnique({ where: { eventId }, select: { withdrawnHashes: true } })

  const goneKeys = new Set([...gone.flatMap(({ keys }) => keys), ...takenBack])
  const hashes = new Set(notes?.withdrawnHashes)
  if (goneKeys.size + hashes.size === 0) return null

  const visibleKeys = new Set(items.filter(({ state }) => state === 'visible').flatMap(({ keys }) => keys))
  const isGone = (key: string) =>
    goneKeys.has(key) || (hashes.size > 0 && hashes.has(withdrawnTextHashOf(eventId, key)))
  return {
    stateOf(key) {
      if (visibleKeys.has(key)) return 'visible'
      return isGone(key) ? 'gone' : undefined
    },
    idsOf(texts) {
      const sought = new Set(texts.map(wholeItemKeyOf))
      return gone.filter(({ keys }) => keys.some((key) => sought.has(key))).map(({ id }) => id)
    },
  }
}
