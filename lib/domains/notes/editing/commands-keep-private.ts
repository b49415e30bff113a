import { lockEvent } from '#domains/events/store'
import { type PendingChange, readNameFilter, rememberOwnerNames } from '#domains/notes/owner-names'
import * as store from '#domains/notes/store'
import { type BoardState, readBoardState, takenItemsOf } from '#domains/notes/store-board-texts'
import { markItemsNew } from '#domains/notes/store-taken-items'
import { addWithdrawnHashes, type WithdrawnWords } from '#domains/notes/store-withdrawn-hashes'
import { followBoard } from '#domains/notes/text/rules-follow-board'
import { findGoneLines, type GoneLine } from '#domains/notes/text/rules-gone-items'
import { passagesOf } from '#domains/notes/text/rules-passages'
import type { NotesExtras } from '#domains/notes/view'
import { readAllVersions, readUnsavedTexts, rewriteVersions, saveVersion } from '#domains/site/store-text-versions'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { renderOrPreformat } from '#lib/markdown/preformatted'
import { renderMarkdown } from '#lib/markdown/render'
import { wholeItemKeyOf } from '#lib/text/find-in-markdown'
import { updateNotesWithHistory, versionOwnerOf } from './commands-with-history.ts'
import { readOlderTextFilter } from './queries-private-text.ts'
import { recordTakingBack } from './readers-choice.ts'

// The changes that the site makes to notes, so that they keep nothing that the board no longer shows. Emptied notes are
// unpublished, which writes to the event, so callers lock the event first.

async function lockAndReadNotes(tx: Tx, eventId: string): Promise<store.SavedNotes | null> {
  await store.lockNotes(tx, eventId)
  return (await store.readEventWithNotes(tx, { id: eventId }))?.notes ?? null
}

/** Takes the names and items that a board has stopped showing out of its notes. Idempotent. */
export async function followBoardPrivacy(eventId: string): Promise<void> {
  await transaction(async (tx) => {
    await lockEvent(tx, eventId)
    await removeOwnerNames(tx, eventId)
    await removeGoneItems(tx, eventId)
  })
}

/** Removes the names that the board doesn't show from the actions in its notes, and in all their versions. Idempotent. */
export async function removeOwnerNames(tx: Tx, eventId: string, change: PendingChange = {}): Promise<void> {
  const notes = await lockAndReadNotes(tx, eventId)
  if (!notes) return

  await rememberOwnerNames(tx, eventId, change)
  const withoutNames = await readNameFilter(tx, eventId, change)

  const before = withoutHiddenComments(notes)
  const markdown = withoutNames(before)
  if (markdown !== before) await replaceText(tx, eventId, notes, { markdown })

  await rewriteVersions(tx, versionOwnerOf(eventId), withoutNames)
}

/** Follows a board that has just deleted an erased person's texts, and takes those out of the versions too. */
export async function removeErasedTexts(tx: Tx, eventId: string): Promise<void> {
  const erased = await removeGoneItems(tx, eventId)
  const notes = await lockAndReadNotes(tx, eventId)
  if (!notes) return

  const sources = { saved: notes.markdown, versions: await readAllVersions(tx, eventId), erased }
  await rewriteVersions(tx, versionOwnerOf(eventId), await readOlderTextFilter(tx, eventId, sources))
}

/**
 * Removes the lines of the items that have gone since the notes took them. The items then no longer count as taken, so a
 * second run removes nothing. Returns the words that the board had handed over.
 */
export async function removeGoneItems(tx: Tx, eventId: string): Promise<string[]> {
  const notes = await lockAndReadNotes(tx, eventId)
  if (!notes) return []

  const board = await readBoardState(tx, eventId)
  const items = takenItemsOf(board)
  const before = withoutHiddenComments(notes)
  const isDraft = notes.visibility === 'draft'
  const wordings = leavingWordingsOf(board, isDraft)
  // Readers get no new words that an organizer hasn't seen.
  const { markdown, gone, untakenIds } = followBoard(
    before,
    { items, isGoneWording: (key) => wordings.has(key) },
    isDraft,
  )
  if (markdown !== before) await replaceText(tx, eventId, notes, { markdown })

  // An editor may have added and mended an item without saving yet.
  const unsaved = await readUnsavedTexts(tx, versionOwnerOf(eventId))
  const inEditors = board.withdrawn.length > 0 ? unsaved.flatMap((text) => findGoneLines(text, { items })) : []
  await addWithdrawnHashes(tx, eventId, wordsToHash(board, [...gone, ...inEditors], markdown))

  await markItemsNew(tx, eventId, untakenIds)
  await store.settleTakenBackEntries(tx, eventId, board.entries, board.takenIds)
  return board.withdrawn.map(({ text }) => text)
}

/**
 * The keys of further lines that leave: the sentences of an item that an editor has split, and for readers the very words
 * that a moderator hid, whoever wrote those into the notes.
 */
function leavingWordingsOf(board: BoardState, isDraft: boolean): Set<string> {
  const split = takenItemsOf(board)
    .flatMap(({ text, isGone, newText }) => (isGone && !newText ? text.split(/(?<=[.!?]) /) : []))
    .filter((sentence) => sentence.split(' ').length > 2)
  const hidden = board.stored.flatMap(({ text, isHidden }) => (isHidden && !isDraft ? text : []))

  return new Set([...split, ...hidden].map(wholeItemKeyOf))
}

/** The authors' and the editors' wordings of what has gone. One that the notes still have is someone else's. */
function wordsToHash({ withdrawn }: BoardState, gone: readonly GoneLine[], markdown: string): WithdrawnWords[] {
  const kept = new Set(passagesOf(markdown.split('\n')).flatMap(({ readings }) => readings.map(wholeItemKeyOf)))
  const ofEditors = gone.flatMap(({ written, words, items }) => {
    const itemId = items.find(({ id }) => id)?.id
    // What a moderator hid or removed can be restored.
    const id = withdrawn.some((one) => one.id === itemId) ? null : itemId
    return id === undefined ? [] : [written, words].map((text) => ({ id, text }))
  })

  return [...withdrawn.map(({ text }) => ({ id: null, text })), ...ofEditors]
    .map(({ id, text }) => ({ id, key: wholeItemKeyOf(text) }))
    .filter(({ key }) => !kept.has(key))
}

type Content = { markdown: string; extras?: Partial<NotesExtras> }

/** Saves a new revision. A draft that no one has saved goes on following its board, unless an editor asked for this. */
export async function replaceText(
  tx: Tx,
  eventId: string,
  notes: store.SavedNotes,
  { markdown, ...rest }: Content,
  editorId: string | null = null,
): Promise<void> {
  const change = { ...rest, text: renderOrPreformat(markdown, renderMarkdown), now: await readDatabaseTime(tx) }

  if (!editorId && (await store.replaceUntouchedDraft(tx, eventId, change.text, change.now)))
    return saveVersion(tx, versionOwnerOf(eventId), notes, null)

  await updateNotesWithHistory(tx, eventId, notes, change, editorId)
  if (markdown.trim() === '' && (await store.markNotesUnpublished(tx, eventId, change.now)))
    await recordTakingBack(tx, null, 'notes-withdrawn', eventId)
}
