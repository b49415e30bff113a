import { saveVersion } from '#domains/site/store-text-versions'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { isId, newId } from '#lib/ids'
import { renderArticle } from '#lib/markdown/article'
import type { Rendered } from '#lib/markdown/render'
import { editConflict, fail, ok, organizersOnly, type Result } from '#lib/result'
import { librarySlugOf, numberedSlug } from '#lib/text/slugs'
import { t } from '#lib/translation/t'
import { mayEditLibrary } from './policy.ts'
import type { EntryInput } from './schema.ts'
import { lockAndCheckStartHere } from './start-here.ts'
import * as store from './store-library-pages.ts'
import type { EntryForEditor, EntryStatus } from './view-library-page.ts'

export const libraryEditRefusal = () => organizersOnly(t('Only organizers can edit the library.'))
export const noSuchEntry = () => fail('not-found', 'no-such-entry', t('We can’t find that page.'))
const notPublished = () => fail('conflict', 'not-published', t('This page isn’t published.'))

const auditActionByIntent = {
  draft: 'entry-saved',
  save: 'entry-saved',
  publish: 'entry-published',
  withdraw: 'entry-withdrawn',
} as const

/** How many former titles a library page keeps. A `[[link]]` with a former title still works. */
const maxFormerTitles = 20

/** Which button of the library page editor was pressed. `draft` saves only if the page is still unpublished. */
export type EntryIntent = keyof typeof auditActionByIntent

const statusAfter: Record<EntryIntent, EntryStatus | null> = {
  draft: null,
  save: null,
  publish: 'published',
  withdraw: 'draft',
}

/** Adds a library page, as a draft or published. Until it is first published, its slug changes with its title. */
export async function createEntry(
  actor: Actor,
  typed: EntryInput,
  intent: EntryIntent,
  saveId?: string,
): Promise<Result<{ id: string; slug: string }>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const input = await withoutSecretLinks(db(), typed)
  const text = renderLibraryPageMarkdown(input.markdown, intent)
  if (!text.ok) return text
  return transaction(async (tx) => {
    const marked = await lockAndCheckStartHere(tx, input)
    if (!marked.ok) return marked

    const id = newId()
    const publishedAt = intent === 'publish' ? await readDatabaseTime(tx) : null
    const slug = await insertEntry(tx, { ...toEntryText(input, text.value), id, publishedAt }, authorOf(actor), saveId)
    await recordAuditEntry(tx, actor, { act: 'entry-created', subject: 'library', subjectId: id })
    if (publishedAt) await recordAuditEntry(tx, actor, { act: 'entry-published', subject: 'library', subjectId: id })
    return ok({ id, slug })
  })
}

/** A library page to store. `slug` gets a numeric suffix if it is taken. A null `publishedAt` means a draft. */
type EntryToStore = store.EntryText & { id: string; slug?: string; formerTitles?: string[]; publishedAt: Date | null }

/** Creates or replaces a library page, for imports. A page that was ever published keeps its slug. */
export async function upsertEntry(tx: Tx, entry: EntryToStore): Promise<{ slug: string }> {
  const { id, slug: _slug, publishedAt, ...text } = entry
  await store.lockEntry(tx, id)
  const before = await store.readEntry(tx, { id })
  if (!before) return { slug: await insertEntry(tx, entry, null) }
  const status = publishedAt ? 'published' : 'draft'
  const slug = await updateLibraryPageWithHistory(
    tx,
    before,
    { content: text, status, ...(publishedAt && { publishedAt }), now: await readDatabaseTime(tx) },
    null,
  )
  return { slug: slug ?? before.slug }
}

const authorOf = (actor: Actor) => (actor.kind === 'member' ? actor.id : null)
const versionOwnerOf = (entryId: string) => ({ notesId: null, entryId })

/** Inserts a library page with the first free slug, stores its first version, and returns the slug. */
async function insertEntry(tx: Tx, entry: EntryToStore, authorId: string | null, saveId?: string): Promise<string> {
  const wanted = entry.slug ?? librarySlugOf(entry.title)
  let slug = wanted
  for (let attempt = 2; !(await store.createEntry(tx, { ...entry, slug })); attempt++)
    slug = numberedSlug(wanted, attempt)
  const first = { markdown: entry.text.markdown, revision: 0, updatedAt: await readDatabaseTime(tx), saveId }
  await saveVersion(tx, versionOwnerOf(entry.id), first, authorId)
  return slug
}

/** Updates a page and stores its old and new text as versions. Returns its slug, or null on an edit conflict. */
async function updateLibraryPageWithHistory(
  tx: Tx,
  before: EntryForEditor & { updatedAt: Date },
  change: store.EntryChange,
  authorId: string | null,
  saveId?: string,
): Promise<string | null> {
  const names = await slugAndTitlesAfterRename(tx, before, change.content.title)
  if (!(await store.updateEntry(tx, before.id, before.revision, { ...change, ...names }))) return null
  const after = { markdown: change.content.text.markdown, revision: before.revision + 1, updatedAt: change.now, saveId }
  await saveVersion(tx, versionOwnerOf(before.id), before, null)
  await saveVersion(tx, versionOwnerOf(before.id), after, authorId)
  return names.slug ?? before.slug
}

/**
 * Decides a library page's slug and former titles after a rename. A published page adds its old title to
 * `formerTitles`. A page that was never published gets a new slug and drops its old titles, which were never public.
 */
async function slugAndTitlesAfterRename(
  tx: Tx,
  before: EntryForEditor,
  title: string,
): Promise<{ slug?: string; formerTitles?: string[] }> {
  const isRenamed = before.title !== title
  if (before.status === 'published')
    return isRenamed
      ? { formerTitles: [...new Set([...before.formerTitles, before.title])].slice(-maxFormerTitles) }
      : {}
  // Earlier releases kept the old slug and titles of a renamed draft. So if a never-published draft has former titles,
  // reset its slug and titles even if this save doesn't rename it.
  if ((!isRenamed && before.formerTitles.length === 0) || (await store.wasPublished(tx, before.id))) return {}
  return { slug: await store.findFreeEntrySlug(tx, before.id, librarySlugOf(title)), formerTitles: [] }
}

/**
 * Saves a library page, and publishes or unpublishes it. The date of the first publication is kept. Without `typed`, it
 * only unpublishes the page, so that unpublishing works even when the form’s text can't be saved.
 */
export async function saveEntry(
  actor: Actor,
  which: { id: string; revision: number; saveId?: string | undefined },
  typed: EntryInput | null,
  intent: EntryIntent,
): Promise<Result<{ slug: string }>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  if (!isId(which.id)) return noSuchEntry()
  const input = await withoutSecretLinks(db(), typed)
  if (!input) return unpublishEntry(actor, which.id)
  const text = renderLibraryPageMarkdown(input.markdown, intent)
  if (!text.ok) return text
  return transaction(async (tx) => {
    const entry = await store.readEntry(tx, { id: which.id })
    if (!entry) return noSuchEntry()
    if (entry.status === 'published' && intent === 'draft')
      return editConflict(
        t('Someone else just published this page.'),
        t('If you save now, everyone can read your changes.'),
      )
    if (entry.revision !== which.revision) return editConflict(t('Someone else just saved this page.'))
    if (entry.status === 'published' && intent === 'save' && isEmpty(text.value)) return emptyEntryError()

    const marked = await lockAndCheckStartHere(tx, input, entry.id)
    if (!marked.ok) return marked

    const now = await readDatabaseTime(tx)
    const status = statusAfter[intent]
    const isFirst = status === 'published' && entry.status === 'draft'
    const change = {
      content: toEntryText(input, text.value),
      now,
      ...(status && { status }),
      ...(isFirst && { publishedAt: now }),
    }
    const slug = await updateLibraryPageWithHistory(tx, entry, change, authorOf(actor), which.saveId)
    if (slug === null) return editConflict(t('Someone else just saved this page.'))
    await recordAuditEntry(tx, actor, { act: auditActionByIntent[intent], subject: 'library', subjectId: which.id })
    return ok({ slug })
  })
}

/** Unpublishes a library page, without checking its revision. */
async function unpublishEntry(actor: Actor, id: string): Promise<Result<{ slug: string }>> {
  return transaction(async (tx) => {
    const entry = await store.readEntry(tx, { id })
    if (!entry) return noSuchEntry()
    if (!(await store.markLibraryPageUnpublished(tx, id, await readDatabaseTime(tx)))) return notPublished()
    await recordAuditEntry(tx, actor, { act: auditActionByIntent.withdraw, subject: 'library', subjectId: id })
    return ok({ slug: entry.slug })
  })
}

const toEntryText = ({ author, markdown: _markdown, ...rest }: EntryInput, text: Rendered): store.EntryText => ({
  ...rest,
  author: author ?? null,
  text,
})

function renderLibraryPageMarkdown(markdown: string, intent: EntryIntent): Result<Rendered> {
  const text = renderArticle(markdown)
  if (!text.ok) return invalidText(text.failure.code, text.failure.message)
  return intent === 'publish' && isEmpty(text.value) ? emptyEntryError() : text
}

const isEmpty = ({ markdown }: Rendered) => markdown.trim() === ''
const emptyEntryError = () => invalidText('entry-empty', t('There’s nothing to publish yet. Write something first.'))
const invalidText = (code: string, message: string) =>
  fail('invalid', code, message, { fields: { markdown: [message] } })
