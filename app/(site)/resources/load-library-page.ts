import type { Actor } from '#lib/auth/actor'
import { getLibraryFirstPage, type LibraryFirstPage } from '#lib/resources/first-page'
import {
  hasLibraryFilters,
  type Library,
  type LibraryFilters,
  type LibraryTag,
} from '#lib/resources/library/view-library'
import { getLibrary, getLibraryCounts, getMostUsedTags } from '#lib/resources/queries-library'
import { getTag } from '#lib/resources/tags/tags'
import { type LibrarySearch, searchLibrary } from './search-library.ts'

export type LibraryPageData = {
  listQuery: LibraryFilters
  /** The plain list. It has no items if the first page shows topics instead. */
  library: Library
  /** Null once the address has a filter, an order or a later page. */
  firstPage: LibraryFirstPage | null
  search: LibrarySearch | null
  tags: LibraryTag[]
  /** The name of the tag that the list is filtered by, if there is such a tag. */
  tagName: string | undefined
}

export async function loadLibraryPage(actor: Actor, asked: LibraryFilters): Promise<LibraryPageData> {
  const isFirstPage = !hasLibraryFilters(asked) && !asked.sort && (asked.page ?? 1) === 1
  return isFirstPage ? loadFirstPage(actor) : loadList(actor, asked)
}

async function loadFirstPage(actor: Actor): Promise<LibraryPageData> {
  const [firstPage, counts, tags] = await Promise.all([
    getLibraryFirstPage(actor),
    getLibraryCounts(actor),
    getMostUsedTags(actor),
  ])

  const library = firstPage.topics.length > 0 ? { ...counts, items: [], page: 1 } : await getLibrary(actor)
  return { listQuery: {}, library, firstPage, search: null, tags, tagName: undefined }
}

async function loadList(actor: Actor, asked: LibraryFilters): Promise<LibraryPageData> {
  const search = await searchLibrary(actor, asked.q ?? '')
  // The field keeps the filters of the list before, which must not hide the entry of a pasted link.
  const listQuery = search?.link?.isKnown && search.ids.size === 1 ? { q: asked.q } : asked

  const [library, tags, tag] = await Promise.all([
    getLibrary(actor, listQuery, search?.ids),
    getMostUsedTags(actor),
    listQuery.tag ? getTag(actor, listQuery.tag) : null,
  ])
  return { listQuery, library, firstPage: null, search, tags, tagName: tag?.name }
}
