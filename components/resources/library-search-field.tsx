import { Search } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { LimitedTextInput } from '#components/ui/limited-text-input.tsx'
import { paths } from '#lib/paths'
import { searchTooLongMessage } from '#lib/text-length'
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
    <search className="library-search">
      <form method="get" action={paths.resources()}>
        <KeptFilters from={unsearched} />
        <LimitedTextInput
          scope="filter"
          name="q"
          type="search"
          label={t('Search the library')}
          placeholder={placeholder}
          defaultValue={typed}
          limit={longestPaste}
          tooLong={searchTooLongMessage()}
          errors={problem ? [problem] : undefined}
        />
        <button type="submit" aria-label={t('Find')}>
          <Icon of={Search} size={18} />
        </button>
      </form>
    </search>
  )
}
