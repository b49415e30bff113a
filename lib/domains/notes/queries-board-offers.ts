import type { BoardNotes } from '#domains/notes/text/rules'
import { type BoardOffer, boardOffersOf } from '#domains/notes/text/rules-board-offers'
import { readTextsSinceLastDraft } from '#domains/site/store-text-versions'
import type { Tx } from '#lib/db/client'
import type { NotesEvent } from './view.ts'

/** The items of a closed board that its saved notes lack. */
export async function readBoardOffers(
  tx: Tx,
  event: Pick<NotesEvent, 'id' | 'startsAt'>,
  markdown: string,
  board: BoardNotes,
): Promise<BoardOffer[]> {
  return boardOffersOf(markdown, board, await readTextsSinceLastDraft(tx, event.id, new Date(event.startsAt)))
}
