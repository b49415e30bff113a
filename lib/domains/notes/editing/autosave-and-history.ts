import type { Root } from 'hast'
import { readModeratorHiddenTexts } from '#domains/notes/store'
import { markItemsTaken } from '#domains/notes/store-taken-items'
import { withoutLinesQuoting } from '#domains/notes/text/rules-text-matching'
import { addLinksToLibraryEntries } from '#domains/notes/topics/queries-library-links'
import { mayEditLibrary } from '#domains/resources/library/policy'
import { readEntry } from '#domains/resources/library/store-library-pages'
import { resolveLinks, suggestLinkTargets } from '#domains/resources/mentions/queries'
import { type Bytes, resizePictureForStorage } from '#domains/site/pictures/queries'
import { createPicture } from '#domains/site/pictures/store'
import { getSite } from '#domains/site/queries'
import { keepApart, mergeTexts, type Overlap } from '#domains/site/rules-merge-texts'
import { compareTexts, type DiffBlock, type TextHistory, type VersionItem } from '#domains/site/rules-text-versions'
import {
  createAutosave,
  deleteAutosaves,
  hasVersion,
  listVersions,
  markAutosavesSetAside,
  type OwnAutosaves,
  readAllVersions,
  readArrivedSave,
  readLatestAutosave,
  readTextAtRevision,
  readTextsAfterRevision,
  readVersion,
  type VersionOwner,
} from '#domains/site/store-text-versions'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { isId, newId } from '#lib/ids'
import { renderArticle } from '#lib/markdown/article'
import { renderMarkdown } from '#lib/markdown/render'
import { paths } from '#lib/paths'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { offsetsAround } from '#lib/time/zone-rules'
import { t } from '#lib/translation/t'
import { loadNotesForEditor } from './commands.ts'
import { readOlderTextFilter, withoutWhatBoardHides } from './queries-private-text.ts'
import type { AutosaveInput, SaveIds, TextRef } from './rules.ts'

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
    const { owner, editorId: authorId, saved, notesRevision = 0 } = text.value
    if (!owner) return fail('invalid', 'no-autosave', t('Only notes and library pages are saved as you type.'))

    const { formId, addedIds } = input
    const arrived = await readArrivedSave(tx, owner, authorId, idsOf(input))
    const revision = Math.max(input.revision, arrived?.revision ?? 0)
    // A text from before someone was erased would put their name and words back into the versions.
    const typed = owner.notesId ? await withoutWhatBoardHides(tx, owner.notesId, input) : input.markdown
    const markdown = revision < notesRevision ? (await readPrivacyFilter(tx, text.value, revision))(typed) : typed
    if (owner.notesId && addedIds) await markItemsTaken(tx, owner.notesId, addedIds)

    await deleteAutosaves(tx, authorId, input)
    if (markdown !== saved.trim())
      await createAutosave(tx, owner, {
        authorId,
        formId,
        markdown,
        revision,
        setAside,
        savedAt: await readDatabaseTime(tx),
      })
    return ok(null)
  })
}

const idsOf = ({ saveId, sentIds = [] }: SaveIds): string[] => (saveId ? [...sentIds, saveId] : sentIds)

/** The latest save of a form that has arrived, although the form never heard so. Its text is then based on that save. */
export async function findArrivedSave(actor: Actor, ref: TextRef, ids: SaveIds): ReturnType<typeof readArrivedSave> {
  const text = await loadEditableText(db(), actor, ref)
  if (!text.ok || !text.value.owner) return null
  return readArrivedSave(db(), text.value.owner, text.value.editorId, idsOf(ids))
}

/** Deletes a saved or discarded form's autosaves. Those from other tabs move to the version history. Idempotent. */
export async function clearAutosaves(actor: Actor, ref: TextRef, own: OwnAutosaves): Promise<Result<null>> {
  return transaction(async (tx) => {
    const text = await loadEditableText(tx, actor, ref)
    if (!text.ok) return text
    const { owner, editorId } = text.value
    await deleteAutosaves(tx, editorId, own)
    if (owner) await markAutosavesSetAside(tx, owner, editorId)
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
  const found = await getTextVersion(actor, ref, id)
  if (!found.ok) return found
  const stored = await keepTypedAsVersion(actor, ref, typed)
  return stored.ok ? ok(found.value.markdown) : stored
}

/** Adds the editor's text to the actor's own versions, before something replaces lines of it. */
export async function keepTypedAsVersion(actor: Actor, ref: TextRef, typed: AutosaveInput): Promise<Result<null>> {
  const text = await loadEditableText(db(), actor, ref)
  const isInHistory = text.ok && text.value.owner && (await hasVersion(db(), text.value.owner, typed.markdown))
  // Under a new form id, or the form's next autosave would overwrite it.
  return isInHistory ? ok(null) : storeAutosave(actor, ref, { ...typed, formId: newId() }, true)
}

/** Stores a picture for a text and returns its URL. The picture becomes public when the text does. */
export async function uploadPicture(actor: Actor, ref: TextRef, bytes: Bytes): Promise<Result<string>> {
  const text = await loadEditableText(db(), actor, ref)
  if (!text.ok) return text
  const picture = await resizePictureForStorage(bytes)
  if (!picture.ok) return picture
  const id = await transaction((tx) => createPicture(tx, { ...picture.value, fromEditor: true }))
  return ok(paths.storedPicture(id))
}

/**
 * A text that the actor may edit. `owner` names the notes or library page that its versions belong to, and is null for
 * a text without versions. `saved` is empty before the first save.
 */
type EditableText = { editorId: string; owner: VersionOwner | null; saved: string; notesRevision?: number }

async function loadEditableText(tx: Tx, actor: Actor, { textKind, textId }: TextRef): Promise<Result<EditableText>> {
  if (actor.kind !== 'member')
    return fail('unauthenticated', 'sign-in-first', t('You’re signed out. Sign in again in a new tab.'))
  const editorId = actor.id
  if (textKind === 'other')
    return isOrganizer(actor)
      ? ok({ editorId, owner: null, saved: '' })
      : organizersOnly(t('Only organizers can write this text.'))
  if (textKind === 'notes') {
    const meeting = await loadNotesForEditor(tx, actor, textId ?? '')
    if (!meeting.ok) return meeting
    const { event, notes } = meeting.value
    return ok({
      editorId,
      owner: { notesId: event.id, entryId: null },
      saved: notes.markdown,
      notesRevision: notes.revision,
    })
  }
  if (!mayEditLibrary(actor)) return organizersOnly(t('Only organizers can edit the library.'))
  const entry = textId && isId(textId) ? await readEntry(tx, { id: textId }) : null
  if (textId && !entry) return fail('not-found', 'no-such-entry', t('We can’t find that page.'))
  return ok({ editorId, owner: { notesId: null, entryId: entry?.id ?? null }, saved: entry?.markdown ?? '' })
}

/**
 * `readOlderTextFilter` for a version or a typed text. It leaves a library page as it is.
 * @param revision - what a typed text is based on. A line that is only similar to what left before that is the editor's own.
 */
async function readPrivacyFilter(
  tx: Tx,
  { owner, saved }: EditableText,
  revision?: number,
): Promise<(markdown: string) => string> {
  if (!owner?.notesId) return (markdown) => markdown

  const versions =
    revision === undefined ? await readAllVersions(tx, owner.notesId) : [await readTextAtRevision(tx, owner, revision)]
  return readOlderTextFilter(tx, owner.notesId, { saved, versions: versions.filter((one) => !!one) })
}

/** An old text also loses the lines that quote what a moderator has hidden, unless the saved text has them. */
async function withoutHiddenQuotes({ owner, saved }: EditableText, markdown: string): Promise<string> {
  if (!owner?.notesId) return markdown

  return withoutLinesQuoting(markdown, await readModeratorHiddenTexts(db(), owner.notesId), saved)
}

/** The versions of a text, and the actor's unsaved autosave. Both are empty unless the actor may edit the text. */
export async function getTextHistory(actor: Actor, ref: TextRef): Promise<TextHistory> {
  const { timeZone } = await getSite()
  const none = { formId: newId(), offsets: offsetsAround([new Date()], timeZone), versions: [], resumed: null }
  const text = await loadEditableText(db(), actor, ref)
  if (!text.ok || !text.value.owner) return none
  const { owner, editorId, saved } = text.value
  const unsaved = await readLatestAutosave(db(), owner, editorId)
  const typed = unsaved && {
    ...unsaved,
    markdown: (await readPrivacyFilter(db(), text.value, unsaved.revision))(unsaved.markdown),
  }
  const resumed = typed?.markdown === saved ? null : typed
  const versions = (await listVersions(db(), owner, editorId)).filter(({ id }) => id !== resumed?.id)
  const offsets = offsetsAround([new Date(), ...versions.map(({ savedAt }) => new Date(savedAt))], timeZone)
  return { ...none, versions, resumed, offsets }
}

/** A version and its text, without the lines that were withdrawn on the board since. */
export async function getTextVersion(
  actor: Actor,
  ref: TextRef,
  id: string,
): Promise<Result<{ version: VersionItem; markdown: string }>> {
  const text = await loadEditableText(db(), actor, ref)
  if (!text.ok) return text
  const { owner, editorId } = text.value
  const found = owner && isId(id) ? await readVersion(db(), owner, editorId, id) : null
  if (!found) return fail('not-found', 'no-such-version', t('We no longer have that version.'))

  const withoutPrivate = await readPrivacyFilter(db(), text.value)
  return ok({ ...found, markdown: await withoutHiddenQuotes(text.value, withoutPrivate(found.markdown)) })
}

/** A typed text with the other editors' `changes` in it. */
export type Merge = { markdown: string; changes: DiffBlock[]; overlaps: Overlap[] }

/**
 * Merges the changes that others have saved since `revision` into a typed text. Saves nothing. `sent` is the text that the
 * form sent for that revision, if other changes were saved along with it.
 */
export async function mergeTypedWithSavedText(
  actor: Actor,
  ref: TextRef,
  typed: { markdown: string; revision: number; sent?: string | undefined },
): Promise<Result<Merge>> {
  const text = await loadEditableText(db(), actor, ref)
  if (!text.ok) return text
  const { owner, saved } = text.value
  const base = owner && (await readTextAtRevision(db(), owner, typed.revision))
  const withoutPrivate = await readPrivacyFilter(db(), text.value, typed.revision)
  const mine = withoutPrivate(typed.markdown).trim()
  // Trimmed like the typed text: a generated draft ends with a line break.
  const theirs = saved.trim()

  // A generated draft is empty while its board is reopened. Don't merge it, or the typed text would be deleted.
  if (base?.fromBoard && saved === '') return ok({ markdown: mine, changes: [], overlaps: [] })
  // Without the base, no one knows who changed what.
  if (!owner || !base)
    return ok({ markdown: theirs, overlaps: mine === theirs ? [] : keepApart(theirs, mine).overlaps, changes: [] })

  const before = withoutPrivate(typed.sent ?? base.markdown).trim()
  const merged = mergeTexts(before, theirs, mine, await readTextsAfterRevision(db(), owner, typed.revision))
  const changes = compareTexts(await withoutHiddenQuotes(text.value, before), theirs)
  return ok({ markdown: merged.text, overlaps: merged.overlaps, changes })
}

/** Renders a text as its page would, without saving it. */
export async function previewText(actor: Actor, ref: TextRef, markdown: string): Promise<Result<Root>> {
  const text = await loadEditableText(db(), actor, ref)
  if (!text.ok) return text
  const rendered = ref.textKind === 'page' ? renderArticle(markdown) : renderMarkdown(markdown)
  if (!rendered.ok) return rendered

  const source = ref.textKind === 'other' ? undefined : (`${ref.textKind}:${ref.textId}` as const)
  const tree = await resolveLinks(rendered.value.tree, { source, markBroken: true })
  return ok(ref.textKind === 'notes' ? await addLinksToLibraryEntries(tree) : tree)
}

export async function listLinkSuggestions(
  actor: Actor,
  ref: TextRef,
  typed: string,
): Promise<Result<{ kind: string; title: string; insert: string }[]>> {
  const text = await loadEditableText(db(), actor, ref)
  return text.ok ? ok(await suggestLinkTargets(typed)) : text
}
