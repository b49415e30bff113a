import type { ReactNode } from 'react'
import { Button } from '#components/ui/button.tsx'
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
    <search>
      <form method="get" action={action} className="mb-6 flex flex-wrap items-start gap-3">
        {Object.entries(kept).map(([name, value]) => (
          <input key={name} type="hidden" name={name} value={value} />
        ))}
        <div className="min-w-0 max-w-[28rem] flex-1">
          <LimitedTextInput
            scope="filter"
            name="q"
            type="search"
            label={label}
            defaultValue={typed}
            limit={maxQueryLength}
            tooLong={searchTooLongMessage()}
            errors={filter?.problem ? [filter.problem] : undefined}
          />
        </div>
        <Button type="submit" variant="secondary" className="mt-7">
          {t('Find')}
        </Button>
      </form>
      {filter?.similar ? (
        <Notice title={t('No exact match.')} className="mb-6">
          {t('These come closest.')} <Link href={all}>{t('Show everything')}</Link>
        </Notice>
      ) : null}
    </search>
  )
}
