import { type LazyText, tLater } from '#lib/translation/t'

/** The kinds of items in the search, in the order of the filters. `search_item` in prisma/sql/search.sql indexes them. */
export const itemKinds = ['event', 'topic', 'notes', 'page', 'resource', 'person'] as const
export type ItemKind = (typeof itemKinds)[number]

type Kind = {
  /** `name` is the label on a search result, and `filter` the label of the kind's filter, if it has one. */
  name: LazyText
  filter: LazyText | null
  /** Words that, when typed in a search, suggest that the user is looking for this kind of item. */
  words: readonly string[]
  seenBy: 'everyone' | 'members'
  /** Where an item's date comes from: its event, or the item itself. */
  date: 'event' | 'own' | null
  /** Set if this kind has thousands of items. It is then queried separately, so it can't crowd out other kinds. */
  numerous?: true
}

export const kinds: Readonly<Record<ItemKind, Kind>> = {
  event: {
    name: tLater('Event'),
    filter: tLater('Events'),
    words: ['event', 'meetup', 'meeting'],
    seenBy: 'everyone',
    date: 'event',
  },
  topic: {
    name: tLater('Topic'),
    filter: tLater('Topics'),
    words: ['topic'],
    seenBy: 'everyone',
    date: 'event',
    numerous: true,
  },
  notes: {
    name: tLater('Notes'),
    filter: tLater('Notes'),
    words: ['notes', 'recap'],
    seenBy: 'everyone',
    date: 'event',
  },
  page: { name: tLater('Page'), filter: tLater('Pages'), words: ['page'], seenBy: 'everyone', date: 'own' },
  resource: {
    name: tLater('Resource'),
    filter: tLater('Resources'),
    words: ['resource', 'link'],
    seenBy: 'everyone',
    date: 'own',
    numerous: true,
  },
  person: { name: tLater('Member'), filter: null, words: [], seenBy: 'members', date: null },
}

export function filterSearchableKinds(test: (kind: Kind) => unknown): ItemKind[] {
  return itemKinds.filter((kind) => test(kinds[kind]))
}

/** The values of `kind` in the index for this kind. The site's own pages are indexed as `about`, but shown as pages. */
export function indexKindValuesOf(kind: ItemKind): string[] {
  return kind === 'page' ? [kind, 'about'] : [kind]
}
