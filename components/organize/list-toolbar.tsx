import type { ReactNode } from 'react'
import { t } from '#lib/translation/t'
import { type FilterLink, FilterLinks } from './filter-links.tsx'

/** `showsWhenEmpty` is for a filter that also leads to people whom it doesn't count. */
type ToolbarFilter = FilterLink & { showsWhenEmpty?: boolean }

type Props = { search: ReactNode; filters: readonly ToolbarFilter[]; children: ReactNode }

/** The row above a list of people. It leaves out filters that have no one. `children` are its one action and its menu. */
export function ListToolbar({ search, filters, children }: Props): ReactNode {
  const links = filters.flatMap(({ showsWhenEmpty, ...link }) =>
    link.current || link.count || showsWhenEmpty ? [link] : [],
  )

  return (
    <div className="toolbar">
      {search}
      {links.length > 1 ? <FilterLinks label={t('Show')} links={links} /> : null}
      <div className="toolbar-actions">{children}</div>
    </div>
  )
}
