import type { Tx } from '#lib/db/client'
import { listLibraryItems, type SelectionOfKinds } from './store-library.ts'
import type { ShelfItems } from './view-library.ts'

/** The first `limit` items of a selection, in the order of the list that has all of them. */
export async function readShelfItems(tx: Tx, which: SelectionOfKinds, limit: number): Promise<ShelfItems> {
  const items = await listLibraryItems(tx, which, 'reading', { offset: 0, limit: limit + 1 })
  return { items: items.slice(0, limit), hasMore: items.length > limit }
}
