/** Which page of a list is shown, from 1, and how many pages the list has. */
export type PagePosition = { page: number; pages: number }

/**
 * The page `wanted` of a list of `total` items, or its last page if there are fewer. An empty list has one page.
 * `offset` is the number of items on earlier pages.
 */
export function pageOf(total: number, wanted: number, size: number): PagePosition & { offset: number } {
  const pages = Math.max(1, Math.ceil(total / size))
  const page = Math.min(wanted, pages)

  return { page, pages, offset: (page - 1) * size }
}
