import type { Actor } from '#lib/auth/actor'
import { clockTimestamp, db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { fail, ok, type Result } from '#lib/result'
import { type Bytes, preparePicture } from '#lib/site/pictures/queries'
import { createPicture } from '#lib/site/pictures/store'
import {
  createAutosave,
  deleteAutosaves,
  hasVersion,
  type OwnAutosaves,
  setAutosavesAside,
} from '#lib/site/versions/store'
import { getVersion, loadEditableText } from './queries.ts'
import type { AutosaveInput, TextRef } from './schema.ts'

/** Stores the text that the actor is typing, visible only to them. Never changes the saved text. */
export async function autosaveText(actor: Actor, ref: TextRef, input: AutosaveInput): Promise<Result<null>> {
  return storeAutosave(actor, ref, input, false)
}

async function storeAutosave(
  actor: Actor,
  ref: TextRef,
  input: AutosaveInput,
  setAside: boolean,
): Promise<Result<null>> {
  return transaction(async (tx) => {
    const text = await loadEditableText(tx, actor, ref)
    if (!text.ok) return text
    const { owner, editorId: authorId, saved } = text.value
    if (!owner) return fail('invalid', 'no-autosave', 'Only notes and library pages are saved as you type.')
    const { formId, markdown, revision } = input
    await deleteAutosaves(tx, authorId, input)
    if (markdown !== saved.trim())
      await createAutosave(tx, owner, {
        authorId,
        formId,
        markdown,
        revision,
        setAside,
        savedAt: await clockTimestamp(tx),
      })
    return ok(null)
  })
}

/**
 * Clears the actor's autosaves after a form was saved or discarded. That form's autosaves are deleted, and those from
 * other tabs move to the version history. Idempotent.
 */
export async function clearAutosaves(actor: Actor, ref: TextRef, own: OwnAutosaves): Promise<Result<null>> {
  return transaction(async (tx) => {
    const text = await loadEditableText(tx, actor, ref)
    if (!text.ok) return text
    const { owner, editorId } = text.value
    await deleteAutosaves(tx, editorId, own)
    if (owner) await setAutosavesAside(tx, owner, editorId)
    return ok(null)
  })
}

/** Returns a version's text for the editor, and adds the editor's current text to the history. Publishes nothing. */
export async function restoreVersion(
  actor: Actor,
  ref: TextRef,
  id: string,
  typed: AutosaveInput,
): Promise<Result<string>> {
  const found = await getVersion(actor, ref, id)
  if (!found.ok) return found
  const text = await loadEditableText(db(), actor, ref)
  const isInHistory = text.ok && text.value.owner && (await hasVersion(db(), text.value.owner, typed.markdown))
  // Use a new form id, because the form's next autosave would otherwise replace this one.
  const stored = isInHistory ? ok(null) : await storeAutosave(actor, ref, { ...typed, formId: newId() }, true)
  return stored.ok ? ok(found.value.markdown) : stored
}

/** Stores a picture for a text and returns its URL. The picture becomes public when the text does. */
export async function uploadPicture(actor: Actor, ref: TextRef, bytes: Bytes): Promise<Result<string>> {
  const text = await loadEditableText(db(), actor, ref)
  if (!text.ok) return text
  const picture = await preparePicture(bytes)
  if (!picture.ok) return picture
  const id = await transaction((tx) => createPicture(tx, { ...picture.value, fromEditor: true }))
  return ok(paths.storedPicture(id))
}
