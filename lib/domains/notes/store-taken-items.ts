import type { BoardNotes } from '#domains/notes/text/rules'
import { type BoardOffer, boardOffersOf } from '#domains/notes/text/rules-board-offers'
import { findItemLines } from '#domains/notes/text/rules-item-lines'
import type { Tx } from '#lib/db/client'
import { readTakenIds } from './store.ts'
import { readBoardState } from './store-board-texts.ts'

// The notes remember which of the board's items they have taken, so that what an editor has cut isn't offered as new, and
// only an item's own line leaves with it.

/** The items of a closed board that its saved notes lack. */
export async function readBoardOffers(
  tx: Tx,
  eventId: string,
  markdown: string,
  board: BoardNotes,
): Promise<BoardOffer[]> {
  return boardOffersOf(markdown, board, await readTakenIds(tx, eventId))
}

/**
 * Takes the items that get or lose their line with this change of the text. One whose line was there before and stays has
 * only the same words as an editor's line.
 */
export async function markChangedItemsTaken(tx: Tx, eventId: string, before: string, after: string): Promise<void> {
  const { stored, withdrawn, takenIds } = await readBoardState(tx, eventId)
  const all = [...withdrawn, ...stored.filter(({ id, isGone }) => !isGone || takenIds.has(id))]
  const { taken = [], untaken = [] } = Object.groupBy(all, ({ id }) => (takenIds.has(id) ? 'taken' : 'untaken'))

  // A line stays with its item, even if an editor mends it to the very words of another.
  const holders = findItemLines(before.split('\n'), taken).flatMap(({ items }) => items)
  const idsIn = (markdown: string) => {
    const lines = markdown.split('\n')
    const held = new Set(findItemLines(lines, holders).map(({ at }) => at))
    const free = findItemLines(lines, untaken).filter(({ at, isMergedTitle }) => isMergedTitle || !held.has(at))
    return new Set(free.flatMap(({ items }) => items.map(({ id }) => id)))
  }

  await markItemsTaken(tx, eventId, [...idsIn(before).symmetricDifference(idsIn(after))])
}

/** Adds to the list. Ignores ids that the board neither has nor has just handed over. */
export async function markItemsTaken(tx: Tx, eventId: string, ids: readonly string[]): Promise<void> {
  // Any update of notes empties the page cache, and each autosave repeats its ids.
  const isKnown = (await tx.notes.count({ where: { eventId, takenIds: { hasEvery: [...ids] } } })) > 0
  if (isKnown) return

  await tx.$executeRaw`
    UPDATE "Notes" n SET "takenIds" = ARRAY(
      SELECT unnest(notes_taken_ids(n))
      UNION SELECT id FROM unnest(${ids}::uuid[]) id
       WHERE id IN (SELECT unnest(board_item_ids(n."eventId"))) OR id::text IN (SELECT left(unnest(n."takenBack"), 36)))
     WHERE "eventId" = ${eventId}::uuid`
}

export async function markItemsNew(tx: Tx, eventId: string, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return

  await tx.$executeRaw`
    UPDATE "Notes" n SET "takenIds" = ARRAY(SELECT unnest(notes_taken_ids(n)) EXCEPT SELECT unnest(${ids}::uuid[]))
     WHERE "eventId" = ${eventId}::uuid`
}

/** Gives a list to notes without one, such as an export's, so that what their boards get from now on is new. */
export async function fillInTakenItems(tx: Tx, eventIds: readonly string[]): Promise<void> {
  await tx.$executeRaw`UPDATE "Notes" n SET "takenIds" = notes_taken_ids(n) WHERE "eventId" = ANY(${eventIds}::uuid[])`
}
