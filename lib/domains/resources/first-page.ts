import { mayEditLibrary } from '#domains/resources/library/policy'
import { readShelfItems } from '#domains/resources/library/shelves'
import { listStartHere } from '#domains/resources/library/start-here'
import { listLibraryItems } from '#domains/resources/library/store-library'
import { type Library, type LibraryItem, libraryKinds, type TypeShelf } from '#domains/resources/library/view-library'
import { listLatestMentions } from '#domains/resources/mentions/store-latest'
import type { TopicWithItems } from '#domains/resources/mentions/view'
import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'

const itemsShown = 12
const itemsPerShelf = 3
const newItemsShown = 3

/**
 * What the library's first page shows. It never has a draft. `more` stands in for shelves: it has the newest entries if
 * `topics` fill the page, and all others if the library is small.
 */
export type LibraryFirstPage = { startHere: LibraryItem[]; topics: TopicWithItems[]; more: LibraryItem[] }

export async function getLibraryFirstPage(): Promise<LibraryFirstPage> {
  const [startHere, topics] = await Promise.all([listStartHere(db()), listLatestTopicsWithItems(db())])

  const shownIds = idsOnFirstPage({ startHere, topics, more: [] })
  return { startHere, topics, more: await listMoreItems(topics, shownIds) }
}

async function listMoreItems(topics: TopicWithItems[], shownIds: Set<string>): Promise<LibraryItem[]> {
  const oldestTopic = topics.at(-1)
  if (!oldestTopic) return []

  const cameUp = topics.flatMap(({ items }) => items)
  if (cameUp.length === itemsShown) {
    const newer = { since: oldestTopic.day, exceptIds: [...shownIds] }
    return listLibraryItems(db(), newer, 'added', { offset: 0, limit: newItemsShown })
  }

  const all = await listLibraryItems(db(), {}, 'reading', { offset: 0, limit: itemsShown + 1 })
  return all.length > itemsShown ? [] : all.filter(({ id }) => !shownIds.has(id))
}

/**
 * One shelf for each type that `library` has. None if it is short enough to read as one list, or if the entries that came up
 * under `topics` fill the page.
 */
export async function getTypeShelves(
  actor: Actor,
  { found, kinds }: Library,
  topics: TopicWithItems[] = [],
): Promise<TypeShelf[]> {
  const cameUp = topics.flatMap(({ items }) => items)
  if (found <= itemsShown || cameUp.length >= itemsShown) return []

  // With drafts for organizers, like the counts and the lists that the shelves lead to.
  const drafts = mayEditLibrary(actor)
  return Promise.all(
    kinds.map(async ({ kind, count }) => {
      // A shelf repeats the entries above it only if it would otherwise be empty.
      const above = cameUp.filter((item) => item.kind === kind).map(({ id }) => id)
      const exceptIds = above.length < count ? above : []
      const { items } = await readShelfItems(db(), { kinds: [kind], drafts, exceptIds }, itemsPerShelf)
      return { title: libraryKinds()[kind].many, kind, count, items, hasMore: count > items.length }
    }),
  )
}

export function idsOnFirstPage({ startHere, topics, more }: LibraryFirstPage): Set<string> {
  return new Set([...startHere, ...topics.flatMap(({ items }) => items), ...more].map(({ id }) => id))
}

/** The entries that came up last in published notes, each under the topic in which it did. */
export async function listLatestTopicsWithItems(tx: Tx): Promise<TopicWithItems[]> {
  const mentions = await listLatestMentions(tx, itemsShown)
  if (mentions.length === 0) return []

  const ids = mentions.map(({ itemId }) => itemId)
  const items = await listLibraryItems(tx, { ids }, 'title', { offset: 0, limit: ids.length })

  const topics = new Map<string, TopicWithItems>()
  for (const { itemId, ...place } of mentions) {
    const item = items.find(({ id }) => id === itemId)
    if (!item) continue

    const key = `${place.slug}/${place.topic}`
    topics.set(key, { ...place, items: [...(topics.get(key)?.items ?? []), item] })
  }
  return [...topics.values()]
}
