import { readNameFilter } from '#domains/notes/owner-names'
import { type NotesContent, separateUnpublishable } from '#domains/notes/rules-unpublishable'
import type { NotesInput } from '#domains/notes/schema'
import type { EventWithExistingNotes } from '#domains/notes/store'
import { readShownAndGoneTexts } from '#domains/notes/store-board-texts'
import { makeOlderTextFilter, type Version, withoutGoneAdditions } from '#domains/notes/text/rules-gone-items'
import { listOfUnpublishable } from '#domains/notes/view'
import type { Tx } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { invalidText } from './rules-saving.ts'

// What a save of the notes may not store, and what their older texts may not show.

/**
 * A typed text without the names that the board doesn't show, also if this save turns on the Chatham House Rule, and without
 * the items that its form added and the board has lost since.
 */
export async function withoutWhatBoardHides(
  tx: Tx,
  eventId: string,
  { markdown, board, addedTexts }: Pick<NotesInput, 'markdown' | 'board' | 'addedTexts'>,
): Promise<string> {
  const withoutNames = await readNameFilter(tx, eventId, { chathamHouse: board?.chathamHouse })
  if (!addedTexts?.length) return withoutNames(markdown)

  return withoutGoneAdditions(withoutNames(markdown), await readShownAndGoneTexts(tx, eventId), addedTexts)
}

/** `erased` has words that the board has just deleted, which a version may have only as an editor mended them. */
type Sources = { saved: string; versions: readonly Version[]; erased?: readonly string[] }

/** Returns a function that takes the items and names that the board no longer shows out of a text that came from these versions. */
export async function readOlderTextFilter(
  tx: Tx,
  eventId: string,
  { saved, versions, erased = [] }: Sources,
): Promise<(markdown: string) => string> {
  const board = await readShownAndGoneTexts(tx, eventId)
  const items = [...board.items, ...erased.map((text) => ({ id: null, text, isGone: true }))]

  const withoutItems = makeOlderTextFilter({ ...board, items }, saved, versions)
  const withoutNames = await readNameFilter(tx, eventId)

  return (markdown) => withoutItems(withoutNames(markdown))
}

/** A draft may hold anything. A correction isn't refused for what its readers already had. */
export async function checkNothingUnpublishable(
  tx: Tx,
  { event, joinUrl, notes }: EventWithExistingNotes,
  content: NotesContent,
  getsNewReaders: boolean,
): Promise<Result<null>> {
  if (notes.visibility === 'draft' && !getsNewReaders) return ok(null)

  const secrets = { joinUrl, board: await readShownAndGoneTexts(tx, event.id) }
  const findIn = (one: NotesContent) => listOfUnpublishable(separateUnpublishable(one, secrets).found)
  const found = findIn(content)
  const known = found.length === 0 || getsNewReaders ? [] : findIn(notes)
  const refused = found.filter((text) => !known.includes(text))
  if (refused.length === 0) return ok(null)

  const message = t('The link to join isn’t for readers, nor is what was hidden or taken back. Remove this: {texts}', {
    texts: refused.join(' · '),
  })
  return invalidText('private-text', message)
}
