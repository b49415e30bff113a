import type { ReactNode } from 'react'
import { SearchPill } from '#components/search/search-pill.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { KeptFilters } from './library-kept-filters.tsx'

// A link can be longer than a search. The server refuses words that are too long, with the same message.
const longestPaste = 1000

type Props = {
  typed: string
  /** The size of the library. Null while a filter is on. */
  count: number | null
  problem: string | null
  /** The list's address without the search. */
  unsearched: string
}

/** The library's one field, for words or a link. */
export function LibrarySearchField({ typed, count, problem, unsearched }: Props): ReactNode {
  const placeholder =
    count === null
      ? t('Search, or paste a link')
      : t('Search {count, plural, one {# entry} other {# entries}}, or paste a link', { count })

  return (
    <SearchPill
      action={paths.resources()}
      scope="filter"
      label={t('Search the library')}
      placeholder={placeholder}
      typed={typed}
      limit={longestPaste}
      errors={problem ? [problem] : undefined}
      className="library-search"
    >
      <KeptFilters from={unsearched} />
    </SearchPill>
  )
}
