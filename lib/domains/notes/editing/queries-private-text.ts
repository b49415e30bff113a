import { readPrivacy } from '#domains/board/privacy'
import { type NotesContent, separateUnpublishable } from '#domains/notes/rules-unpublishable'
import type { NotesInput } from '#domains/notes/schema'
import type { EventWithExistingNotes } from '#domains/notes/store'
import { readGoneTexts } from '#domains/notes/store-gone-texts'
import { readOwnedActions, unnamedOwnersOf } from '#domains/notes/store-owned-actions'
import { withoutOwnerNames } from '#domains/notes/text/rules-owner-names'
import { listOfUnpublishable } from '#domains/notes/view'
import type { Tx } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { invalidText } from './rules-saving.ts'

// What a save of the notes may not store. The caller has locked them.

/** The text without the owners of actions whom the board doesn't name, also if this save turns on the Chatham House Rule. */
export async function withoutUnnamedOwners(tx: Tx, eventId: string, { markdown, board }: NotesInput): Promise<string> {
  const { chathamHouse } = { ...(await readPrivacy(tx, eventId)), ...board }
  return withoutOwnerNames(markdown, await readOwnedActions(tx, eventId, unnamedOwnersOf(chathamHouse)))
}

/** A draft may hold anything. A correction isn't refused for what its readers already had. */
export async function checkNothingUnpublishable(
  tx: Tx,
  { event, joinUrl, notes }: EventWithExistingNotes,
  content: NotesContent,
  getsNewReaders: boolean,
): Promise<Result<null>> {
  if (notes.visibility === 'draft' && !getsNewReaders) return ok(null)

  const secrets = { joinUrl, stateOf: (await readGoneTexts(tx, event.id))?.stateOf }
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
