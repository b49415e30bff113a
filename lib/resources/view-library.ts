import { paths } from '../paths.ts'
import { type ResourceKind, resourceKinds } from './view.ts'
import { type EntryKind, entryKinds } from './view-entry.ts'

/** What the library lists: pages, which an import can also bring from other authors, and each kind of resource. */
export const libraryKinds = { page: { one: 'Page', many: 'Pages' }, ...resourceKinds } as const
export type LibraryKind = keyof typeof libraryKinds
export const libraryKindOrder = Object.keys(libraryKinds) as LibraryKind[]

export const librarySorts = {
  recent: 'Recently mentioned',
  mentions: 'Most mentioned',
  title: 'Title',
  added: 'Recently added',
} as const
export type LibrarySort = keyof typeof librarySorts

/** What someone asks the library for. All filters apply together. `year` is that of publication. */
export type LibraryWish = {
  kind?: LibraryKind | undefined
  tag?: string | undefined
  year?: number | undefined
  /** Only what the notes of an event link to. */
  discussed?: boolean | undefined
  sort?: LibrarySort | undefined
  q?: string | undefined
  page?: number | undefined
}

/** A resource or page in a list. `meetingCount` counts the notes that link to it, and `mentionCount` also the pages. */
export type LibraryItem = {
  id: string
  slug: string
  title: string
  otherNames: string[]
  url: string | null
  author: string | null
  year: number | null
  line: string
  tags: string[]
  revision: number
  mentionCount: number
  meetingCount: number
  lastMentionDay: string | null
} & ({ kind: ResourceKind; page: null } | { kind: 'page'; page: { kind: EntryKind; words: number; draft: boolean } })

/** One page of a list. `kinds` counts what the other filters leave of each kind, and `found` what all filters leave. */
export type Library = {
  items: LibraryItem[]
  found: number
  kinds: { kind: LibraryKind; count: number }[]
  page: number
  pages: number
}

/** What the filters offer. */
export type LibraryChoices = { tags: { key: string; name: string; uses: number }[]; years: number[] }

/** The public page of an item. */
export function itemPath({ kind, slug }: LibraryItem): string {
  return kind === 'page' ? paths.entry(slug) : paths.resource(slug)
}

/** Such as "Paper" or "Study notes". */
export function itemKindName(item: LibraryItem): string {
  return item.page ? entryKinds[item.page.kind] : resourceKinds[item.kind].one
}

/** Whether a wish leaves anything out. */
export function isFiltered({ kind, tag, year, discussed, q }: LibraryWish): boolean {
  return Boolean(kind || tag || year || discussed || q)
}
