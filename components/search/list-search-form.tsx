import { Search } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { LimitedTextInput } from '#components/ui/limited-text-input.tsx'
import { Link } from '#components/ui/link.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { Filter } from '#domains/search/queries'
import { maxQueryLength, searchTooLongMessage } from '#lib/text/text-length'
import { t } from '#lib/translation/t'

/**
 * A form to search a list, which works without JavaScript. `otherFilters` are query parameters to submit with the
 * search text. `all` is the list's URL without a search.
 */
export function ListSearchForm({
  label,
  typed,
  filter,
  action,
  otherFilters: kept = {},
  all,
}: {
  label: string
  typed: string
  filter: Pick<Filter, 'similar' | 'problem'> | null
  action: string
  otherFilters?: Readonly<Record<string, string>>
  all: string
}): ReactNode {
  return (
    <>
      <search className="list-search [&_label]:sr-only">
        <form method="get" action={action}>
          {Object.entries(kept).map(([name, value]) => (
            <input key={name} type="hidden" name={name} value={value} />
          ))}
          <LimitedTextInput
            scope="filter"
            name="q"
            type="search"
            label={label}
            placeholder={t('Search')}
            defaultValue={typed}
            limit={maxQueryLength}
            tooLong={searchTooLongMessage()}
            errors={filter?.problem ? [filter.problem] : undefined}
          />
          <button type="submit">
            <Icon of={Search} />
            <span className="sr-only">{t('Find')}</span>
          </button>
        </form>
      </search>
      {filter?.similar ? (
        <Notice title={t('No exact match.')} className="mb-6">
          {t('These come closest.')} <Link href={all}>{t('Show everything')}</Link>
        </Notice>
      ) : null}
    </>
  )
}
