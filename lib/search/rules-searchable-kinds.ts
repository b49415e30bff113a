import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

/** The kinds of items in the search, in the order of the filters. `search_item` in prisma/sql/search.sql indexes them. */
export const itemKinds = ['event', 'topic', 'notes', 'page', 'resource', 'person'] as const
export type ItemKind = (typeof itemKinds)[number]

type Kind = {
  /** `name` is the label on a search result, and `filter` the label of the kind's filter, if it has one. */
  name: string
  filter: string | null
  /** Words that, when typed in a search, suggest that the user is looking for this kind of item. */
  words: readonly string[]
  seenBy: 'everyone' | 'members'
  /** Where an item's date comes from: its event, or the item itself. */
  date: 'event' | 'own' | null
  /** Set if this kind has thousands of items. It is then queried separately, so it can't crowd out other kinds. */
  numerous?: true
}

export const kinds = perLanguage(
  (): Readonly<Record<ItemKind, Kind>> => ({
    event: {
      name: t('Event'),
      filter: t('Events'),
      words: ['event', 'meetup', 'meeting'],
      seenBy: 'everyone',
      date: 'event',
    },
    topic: {
      name: t('Topic'),
      filter: t('Topics'),
      words: ['topic'],
      seenBy: 'everyone',
      date: 'event',
      numerous: true,
    },
    notes: { name: t('Notes'), filter: t('Notes'), words: ['notes', 'recap'], seenBy: 'everyone', date: 'event' },
    page: { name: t('Page'), filter: t('Pages'), words: ['page'], seenBy: 'everyone', date: 'own' },
    resource: {
      name: t('Resource'),
      filter: t('Resources'),
      words: ['resource', 'link'],
      seenBy: 'everyone',
      date: 'own',
      numerous: true,
    },
    person: { name: t('Member'), filter: null, words: [], seenBy: 'members', date: null },
  }),
)

export function filterSearchableKinds(test: (kind: Kind) => unknown): ItemKind[] {
  return itemKinds.filter((kind) => test(kinds()[kind]))
}

/** The values of `kind` in the index for this kind. The site's own pages are indexed as `about`, but shown as pages. */
export function indexKindValuesOf(kind: ItemKind): string[] {
  return kind === 'page' ? [kind, 'about'] : [kind]
}
