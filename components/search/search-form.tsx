import type { ReactNode } from 'react'
import { FilterLinks } from '#components/organize/filter-links.tsx'
import { Button } from '#components/ui/button.tsx'
import { LimitedTextInput } from '#components/ui/limited-text-input.tsx'
import { kinds } from '#domains/search/rules-searchable-kinds'
import { kindFilterValueOf, withKindFilter } from '#domains/search/view-kind-filter'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { maxQueryLength, searchTooLongMessage } from '#lib/text/text-length'
import { t, tIn } from '#lib/translation/t'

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
      <search>
        <form method="get" action={paths.search()} className="mb-6 flex items-start gap-3">
          <div className="min-w-0 flex-1">
            <LimitedTextInput
              scope="search"
              name="q"
              type="search"
              label={t('Search for')}
              hint={tIn(
                'begin with a subject and a month instead; keep tag: and after:',
                'Try book from last spring, “exact words”, -word, tag:basics, after:2024.',
              )}
              defaultValue={typed}
              limit={maxQueryLength}
              tooLong={searchTooLongMessage()}
              errors={error === null ? undefined : [error]}
            />
          </div>
          <Button type="submit" className="mt-7">
            {tIn('verb', 'Search')}
          </Button>
        </form>
      </search>
      {typed.trim() && error === null ? (
        <div className="chips-row">
          <FilterLinks label={t('Show')} links={links} />
        </div>
      ) : null}
    </>
  )
}
