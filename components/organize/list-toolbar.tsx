import { Plus } from 'lucide'
import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'
import { type FilterLink, FilterLinks } from './filter-links.tsx'

/** The ids of a toolbar's main action and its menu ⋯. */
export const toolbarIds = { add: 'toolbar-add', menu: 'toolbar-menu' }

/** `showsWhenEmpty` is for a filter that also leads to people whom it doesn't count. */
type ToolbarFilter = FilterLink & { showsWhenEmpty?: boolean }

type Props = { search: ReactNode; filters: readonly ToolbarFilter[]; menu?: ReactNode; children: ReactNode }

/**
 * The row above a list. It leaves out filters that have no one, apart from the first, which shows all.
 * `menu` is a further filter. `children` are its one action and its menu ⋯.
 */
export function ListToolbar({ search, filters, menu, children }: Props): ReactNode {
  const links = filters.flatMap(({ showsWhenEmpty, ...link }, at) =>
    at === 0 || link.current || link.count || showsWhenEmpty ? [link] : [],
  )

  return (
    <div className="toolbar">
      {search}
      {links.length > 1 ? <FilterLinks label={t('Show')} links={links} menu={menu} /> : null}
      <div className="toolbar-actions">{children}</div>
    </div>
  )
}

/** A toolbar's main action. Phones shorten it to “Add”, which leaves the search its room. */
export function ToolbarAddLink({ href, label }: { href: string; label: string }): ReactNode {
  return (
    <ButtonLink id={toolbarIds.add} href={href} aria-label={label} variant="secondary" size="small">
      <Icon of={Plus} />
      <span className="sm:hidden">{t('Add')}</span>
      <span className="max-sm:hidden">{label}</span>
    </ButtonLink>
  )
}
