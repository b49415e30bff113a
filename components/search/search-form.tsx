import type { ReactNode } from 'react'
import { FilterLinks } from '#components/organize/filter-links.tsx'
import { kinds } from '#domains/search/rules-searchable-kinds'
import { kindFilterValueOf, withKindFilter } from '#domains/search/view-kind-filter'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { SearchPill } from './search-pill.tsx'
import { SearchTips } from './search-tips.tsx'

const filters = perLanguage(() => [
  ['', t('Everything')] as const,
  ['discussion', t('Discussions')] as const,
  ...Object.entries(kinds).flatMap(([kind, { filter }]) => (filter ? [[kind, filter()] as const] : [])),
])

/** The search field and its filters. A plain form and links, which work without JavaScript. */
export function SearchForm({ typed, error }: { typed: string; error: string | null }): ReactNode {
  const kind = kindFilterValueOf(typed)
  const links = filters().map(([each, label]) => ({
    label,
    href: paths.search(withKindFilter(typed, each)),
    current: each === kind,
  }))
  return (
    <>
      <SearchPill
        action={paths.search()}
        scope="search"
        label={t('Search for')}
        placeholder={t('Events, notes, links…')}
        typed={typed}
        errors={error === null ? undefined : [error]}
        className="mt-3"
      />
      <SearchTips />
      {typed.trim() && error === null ? (
        <div className="chips-row">
          <FilterLinks label={t('Show')} links={links} />
        </div>
      ) : null}
    </>
  )
}
