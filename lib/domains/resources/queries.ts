import { libraryEditRefusal, noSuchEntry } from '#domains/resources/library/commands-library-pages'
import { mayEditLibrary, mayReadEntry } from '#domains/resources/library/policy'
import type { SavedResource } from '#domains/resources/library/rules-fields'
import * as store from '#domains/resources/library/store'
import * as entries from '#domains/resources/library/store-library-pages'
import { readAdjacentEntries } from '#domains/resources/library/store-library-pages'
import type { EntryForEditor, EntryItem, EntryView } from '#domains/resources/library/view-library-page'
import { resolveLinks } from '#domains/resources/mentions/queries'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { isId } from '#lib/ids'
import { ok, type Result } from '#lib/result'
import { storedSlug } from '#lib/text/slugs'
import { noSuchResource } from './commands-resources.ts'

/** Library pages without their text, latest first. Only organizers get drafts. */
export async function listEntries(actor: Actor): Promise<EntryItem[]> {
  return entries.listEntries(db(), mayEditLibrary(actor))
}

export async function getEntry(actor: Actor, slug: string): Promise<EntryView | null> {
  if (!storedSlug.safeParse(slug).success) return null
  const found = await entries.readEntry(db(), { slug })
  if (!found || !mayReadEntry(actor, found)) return null
  const { markdown: _markdown, revision: _revision, updatedAt, ...entry } = found
  const [tree, neighbours] = await Promise.all([
    resolveLinks(entry.tree, { source: `page:${entry.id}` }),
    entry.status === 'published' ? readAdjacentEntries(db(), entry) : { newer: null, older: null },
  ])
  return { ...entry, ...neighbours, tree, mayEdit: mayEditLibrary(actor), updatedAt: updatedAt.toISOString() }
}

/** A library page for the editor. Only for organizers. */
export async function getEntryForEditor(actor: Actor, id: string): Promise<Result<EntryForEditor>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const entry = isId(id) ? await entries.readEntry(db(), { id }) : null
  return entry ? ok(entry) : noSuchEntry()
}

export async function getResourceForEditor(actor: Actor, id: string): Promise<Result<SavedResource>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const resource = isId(id) ? await store.readResource(db(), id) : null
  return resource ? ok(resource) : noSuchResource()
}

/** The slugs of resources for the sitemap, latest first. All resources are public. */
export async function getResourceSlugs(): Promise<string[]> {
  const rows = await db().resource.findMany({
    select: { slug: true },
    orderBy: [{ createdAt: 'desc' }, { id: 'asc' }],
    take: 20_000,
  })
  return rows.map(({ slug }) => slug)
}
