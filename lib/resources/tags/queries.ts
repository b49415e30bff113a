import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { listLibraryItems } from '#lib/resources/store-library'
import { type LibraryKind, libraryKindOrder, libraryKinds } from '#lib/resources/view-library'
import { searchText } from '#lib/text'
import * as store from './store.ts'
import type { TagItem, TagPage, TagView } from './view.ts'

const tagsPerPage = 120
const discussionsShown = 8
const itemsShown = 6

/** The kinds that have a section of their own on a tag's page. The others share the last one. */
const featured: readonly LibraryKind[] = ['page', 'talk', 'interview']
const sections = [
  ...featured.map((kind) => ({ title: libraryKinds[kind].many, kind, kinds: [kind] })),
  { title: 'From the library', kind: undefined, kinds: libraryKindOrder.filter((kind) => !featured.includes(kind)) },
]

/** A tag by any of its spellings; null if there is none. */
export async function getTag(_actor: Actor, name: string): Promise<TagView | null> {
  return store.readTag(db(), searchText.parse(name))
}

/** The most used tags, sorted by name. */
export async function getCommonTags(_actor: Actor, limit: number): Promise<{ name: string }[]> {
  return store.listCommonTags(db(), limit)
}

/** The content of a tag's page: related discussions, and library items grouped by kind. */
export async function getTagPage(_actor: Actor, tag: TagView): Promise<TagPage> {
  const shelfOf = async ({ kinds, ...section }: (typeof sections)[number]) => {
    const items = await listLibraryItems(db(), { tag: tag.key, kinds }, 'recent', { offset: 0, limit: itemsShown + 1 })
    return { ...section, items: items.slice(0, itemsShown), hasMore: items.length > itemsShown }
  }
  const [discussions, ...shelves] = await Promise.all([
    store.listTagDiscussions(db(), tag, discussionsShown),
    ...sections.map(shelfOf),
  ])
  return { tag, discussions, shelves: shelves.filter(({ items }) => items.length > 0) }
}

/** All tags that have a stage on the adoption curve, and one page of all tags. */
export async function getTags(
  _actor: Actor,
  requestedPage = 1,
): Promise<{ placed: TagItem[]; tags: TagItem[]; page: number; pages: number }> {
  const [placed, count] = await Promise.all([store.listPlacedTags(db()), store.countTags(db())])
  const pages = Math.max(1, Math.ceil(count / tagsPerPage))
  const page = Math.min(requestedPage, pages)
  return { placed, page, pages, tags: await store.listTags(db(), (page - 1) * tagsPerPage, tagsPerPage) }
}
