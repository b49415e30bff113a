import type { BoardNotes, DraftLine } from '#domains/notes/text/rules'
import { type BoardOffer, boardOffersOf, idsOfItemsIn } from '#domains/notes/text/rules-board-offers'
import type { Tx } from '#lib/db/client'
import { readBoardNotes, readTakenBackEntries } from './store.ts'

// The notes remember which of the board's items they have taken, so that what an editor has cut isn't offered as new.

/** The items of a closed board that its saved notes lack. */
export async function readBoardOffers(
  tx: Tx,
  eventId: string,
  markdown: string,
  board: BoardNotes,
): Promise<BoardOffer[]> {
  return boardOffersOf(markdown, await withEarlierTexts(tx, eventId, board), await readTakenIds(tx, eventId))
}

export async function readTakenIds(tx: Tx, eventId: string): Promise<Set<string>> {
  const [notes] = await tx.$queryRaw<{ ids: string[] }[]>`
    SELECT notes_taken_ids(n)::text[] AS "ids" FROM "Notes" n WHERE "eventId" = ${eventId}::uuid`
  return new Set(notes?.ids)
}

async function withEarlierTexts(tx: Tx, eventId: string, { topics, closing }: BoardNotes): Promise<BoardNotes> {
  const entries = Map.groupBy(await readTakenBackEntries(tx, eventId), ({ lineId }) => lineId)
  const complete = (line: DraftLine) => {
    const earlier = entries.get(line.id)?.map(({ text }) => text)
    return earlier ? { ...line, earlier } : line
  }
  return {
    topics: topics.map((topic) => ({ ...topic, lines: topic.lines.map(complete) })),
    closing: closing.map(complete),
  }
}

/** Adds to the list, and ignores ids that the board doesn't have. */
export async function markItemsTaken(tx: Tx, eventId: string, ids: readonly string[]): Promise<void> {
  // Any update of notes empties the page cache, and each autosave repeats its ids.
  const isKnown = (await tx.notes.count({ where: { eventId, takenIds: { hasEvery: [...ids] } } })) > 0
  if (isKnown) return

  await tx.$executeRaw`
    UPDATE "Notes" n SET "takenIds" = ARRAY(
      SELECT unnest(notes_taken_ids(n))
      UNION (SELECT unnest(${ids}::uuid[]) INTERSECT SELECT unnest(board_item_ids(n."eventId"))))
     WHERE "eventId" = ${eventId}::uuid`
}

export async function markItemsNew(tx: Tx, eventId: string, ids: readonly string[]): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Notes" n SET "takenIds" = ARRAY(SELECT unnest(notes_taken_ids(n)) EXCEPT SELECT unnest(${ids}::uuid[]))
     WHERE "eventId" = ${eventId}::uuid`
}

export async function readIdsOfItemsIn(tx: Tx, eventId: string, markdown: string): Promise<string[]> {
  const board = await readBoardNotes(tx, eventId)
  return board ? idsOfItemsIn(markdown, await withEarlierTexts(tx, eventId, board)) : []
}

export async function markItemsInTextTaken(tx: Tx, eventId: string, markdown: string): Promise<void> {
  await markItemsTaken(tx, eventId, await readIdsOfItemsIn(tx, eventId, markdown))
}

/** Gives a list to notes without one, such as an export's, so that what their boards get from now on is new. */
export async function fillInTakenItems(tx: Tx, eventIds: readonly string[]): Promise<void> {
  await tx.$executeRaw`UPDATE "Notes" n SET "takenIds" = notes_taken_ids(n) WHERE "eventId" = ANY(${eventIds}::uuid[])`
}
