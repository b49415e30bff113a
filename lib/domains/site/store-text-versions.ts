import type { Tx } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import type { TextHistory, VersionItem } from './rules-text-versions.ts'

/** The notes or library page that a text's versions belong to. Both ids are null for a page that was never saved. */
export type VersionOwner = { notesId: string | null; entryId: string | null }

/**
 * A saved text. `fromBoard` marks a draft that was generated from a board. `saveId` is made by the editor, and becomes the
 * version's id, so that the editor can ask whether its save has arrived.
 */
export type SavedText = {
  markdown: string
  revision: number
  updatedAt: Date
  fromBoard?: boolean
  saveId?: string | undefined
}

/** Identifies an editor form's autosaves: those that it made, and the earlier autosave that it was opened with. */
export type OwnAutosaves = { formId: string; resumedId?: string | undefined }

const maxVersions = 100
const maxAutosaves = 20
const latestFirst = [{ savedAt: 'desc' }, { revision: 'desc' }] satisfies Prisma.TextVersionOrderByWithRelationInput[]

const isUnsaved = { formId: { not: null }, setAside: false }

/** A Prisma filter for saved versions and the person's own autosaves, but not for drafts generated from a board. */
const readableBy = (owner: VersionOwner, authorId: string) => ({
  ...owner,
  fromBoard: false,
  OR: [{ formId: null }, { authorId }],
})

async function pruneOldTextVersions(tx: Tx, where: Prisma.TextVersionWhereInput, count: number): Promise<void> {
  const older = await tx.textVersion.findMany({ where, select: { id: true }, orderBy: latestFirst, skip: count })
  if (older.length > 0) await tx.textVersion.deleteMany({ where: { id: { in: older.map(({ id }) => id) } } })
}

/** The text as of a revision, or the latest text without `revision`. Null if that version is no longer stored. */
export function readTextAtRevision(
  tx: Tx,
  owner: VersionOwner,
  revision?: number,
): Promise<{ markdown: string; fromBoard: boolean } | null> {
  return tx.textVersion.findFirst({
    where: { ...owner, formId: null, ...(revision !== undefined && { revision: { lte: revision } }) },
    select: { markdown: true, fromBoard: true },
    orderBy: { revision: 'desc' },
  })
}

export async function readTextsAfterRevision(tx: Tx, owner: VersionOwner, revision: number): Promise<string[]> {
  const where = { ...owner, formId: null, revision: { gt: revision } }
  return (await tx.textVersion.findMany({ where, select: { markdown: true } })).map(({ markdown }) => markdown)
}

/** The latest of these saves that has arrived. For a page that was never saved, it has the id of the page that it made. */
export function readArrivedSave(
  tx: Tx,
  { notesId, entryId }: VersionOwner,
  authorId: string,
  saveIds: string[],
): Promise<{ id: string; entryId: string | null; revision: number } | null> {
  return tx.textVersion.findFirst({
    where: { id: { in: saveIds }, authorId, formId: null, notesId, ...(entryId && { entryId }) },
    select: { id: true, entryId: true, revision: true },
    orderBy: { revision: 'desc' },
  })
}

/** All versions and autosaves of an event's notes, oldest first. */
export function readAllVersions(tx: Tx, notesId: string): Promise<{ markdown: string; fromBoard: boolean }[]> {
  const select = { markdown: true, fromBoard: true } as const
  return tx.textVersion.findMany({ where: { notesId }, select, orderBy: [{ savedAt: 'asc' }, { revision: 'asc' }] })
}

/** What editors have typed and not saved. */
export async function readUnsavedTexts(tx: Tx, owner: VersionOwner): Promise<string[]> {
  const rows = await tx.textVersion.findMany({ where: { ...owner, ...isUnsaved }, select: { markdown: true } })
  return rows.map(({ markdown }) => markdown)
}

/** Adds a version for each of these new texts. For existing texts, use `saveVersion`. */
export async function createVersions(
  tx: Tx,
  texts: readonly (VersionOwner & SavedText)[],
  authorId: string | null,
): Promise<void> {
  const data = texts.map(({ notesId, entryId, markdown, revision, updatedAt: savedAt, fromBoard = false, saveId }) => ({
    ...{ id: saveId ?? newId(), notesId, entryId, fromBoard },
    ...{ markdown, revision, authorId, savedAt },
  }))
  // A save that is sent again has the same id and text.
  await tx.textVersion.createMany({ data, skipDuplicates: true })
}

/** Stores a text as a new version, unless it has no `saveId` and the latest is the same. The caller has locked the text's row. */
export async function saveVersion(
  tx: Tx,
  owner: VersionOwner,
  text: SavedText,
  authorId: string | null,
): Promise<void> {
  const latest = await readTextAtRevision(tx, owner)
  if (!text.saveId && latest?.markdown === text.markdown && latest.fromBoard === (text.fromBoard ?? false)) return
  await createVersions(tx, [{ ...text, ...owner }], authorId)
  await pruneOldTextVersions(tx, { ...owner, formId: null }, maxVersions)
}

/**
 * Moves a text and everyone's unsaved changes to its versions, before it is replaced by an unrelated one. Generated drafts
 * are deleted, or their lines would count as withdrawn from the board, and be left out of those versions.
 */
export async function keepOnlyAsVersion(tx: Tx, owner: VersionOwner, text: SavedText): Promise<void> {
  await saveVersion(tx, owner, text, null)
  await tx.textVersion.updateMany({ where: { ...owner, ...isUnsaved }, data: { setAside: true } })
  await tx.textVersion.deleteMany({ where: { ...owner, fromBoard: true } })
}

/** Changes the words of all of a text's versions and autosaves. The caller has locked the text's row. */
export async function rewriteVersions(
  tx: Tx,
  owner: VersionOwner,
  change: (markdown: string) => string,
): Promise<void> {
  for (const version of await tx.textVersion.findMany({ where: owner, select: { id: true, markdown: true } })) {
    const markdown = change(version.markdown)
    if (markdown !== version.markdown)
      await tx.textVersion.updateMany({ where: { id: version.id }, data: { markdown } })
  }
}

export async function deleteAutosaves(tx: Tx, authorId: string, { formId, resumedId }: OwnAutosaves): Promise<void> {
  const resumed = resumedId ? [{ id: resumedId, formId: { not: null } }] : []
  await tx.textVersion.deleteMany({ where: { authorId, OR: [{ formId }, ...resumed] } })
}

/** Marks a person's autosaves of a text as set aside, so that the editor opens with the saved text instead. */
export async function markAutosavesSetAside(tx: Tx, owner: VersionOwner, authorId: string): Promise<void> {
  await tx.textVersion.updateMany({ where: { ...owner, authorId, formId: { not: null } }, data: { setAside: true } })
}

/** Deletes a text's saved versions, unless someone has unsaved changes, because merging those needs the versions. */
export async function deleteVersionsUnlessBeingEdited(tx: Tx, owner: VersionOwner): Promise<void> {
  const unsaved = await tx.textVersion.count({ where: { ...owner, ...isUnsaved } })
  if (unsaved === 0) await tx.textVersion.deleteMany({ where: { ...owner, formId: null } })
}

/** Stores an autosave, always under a new id. A form that deletes an old autosave by id then can't hit newer text. */
export async function createAutosave(
  tx: Tx,
  owner: VersionOwner,
  autosave: { authorId: string; formId: string; markdown: string; revision: number; savedAt: Date; setAside: boolean },
): Promise<void> {
  await tx.textVersion.createMany({ data: [{ id: newId(), ...owner, ...autosave }] })
  await pruneOldTextVersions(tx, { ...owner, authorId: autosave.authorId, formId: { not: null } }, maxAutosaves)
}

const itemColumns = {
  ...{ id: true, savedAt: true, formId: true },
  author: { select: { name: true, nameHidden: true } },
} as const satisfies Prisma.TextVersionSelect

function toVersionListItem({
  id,
  savedAt,
  formId,
  author,
}: Prisma.TextVersionGetPayload<{ select: typeof itemColumns }>): VersionItem {
  const name = author && !author.nameHidden ? author.name : null
  return { id, savedAt: savedAt.toISOString(), author: name, isAutosave: formId !== null }
}

/** The versions that are not empty, and the reader's autosaves, latest first. */
export async function listVersions(tx: Tx, owner: VersionOwner, readerId: string): Promise<VersionItem[]> {
  const where = { ...readableBy(owner, readerId), markdown: { not: '' } }
  return (await tx.textVersion.findMany({ where, select: itemColumns, orderBy: latestFirst })).map(toVersionListItem)
}

export async function readVersion(
  tx: Tx,
  owner: VersionOwner,
  readerId: string,
  id: string,
): Promise<{ version: VersionItem; markdown: string } | null> {
  const where = { ...readableBy(owner, readerId), id }
  const row = await tx.textVersion.findFirst({ where, select: { ...itemColumns, markdown: true } })
  return row && { version: toVersionListItem(row), markdown: row.markdown }
}

/** Reads a person's latest autosave of a text, ignoring those that `markAutosavesSetAside` has set aside. */
export async function readLatestAutosave(
  tx: Tx,
  owner: VersionOwner,
  authorId: string,
): Promise<TextHistory['resumed']> {
  const row = await tx.textVersion.findFirst({ where: { ...owner, authorId, ...isUnsaved }, orderBy: latestFirst })
  if (!row) return null
  return {
    id: row.id,
    formId: row.formId,
    markdown: row.markdown,
    revision: row.revision,
    savedAt: row.savedAt.toISOString(),
  }
}

export async function hasVersion(tx: Tx, owner: VersionOwner, markdown: string): Promise<boolean> {
  return (await tx.textVersion.count({ where: { ...owner, formId: null, fromBoard: false, markdown } })) > 0
}
