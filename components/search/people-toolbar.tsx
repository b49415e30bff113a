import type { ReactNode } from 'react'
import { ListToolbar } from '#components/organize/list-toolbar.tsx'
import { type PeopleFilter, type PeopleQuery, peopleFilters } from '#domains/people/manage/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { ListSearchForm } from './list-search-form.tsx'

const filterLabels = perLanguage(
  (): Record<PeopleFilter, string> => ({
    everybody: t('Everyone'),
    organizers: t('Organizers'),
    subscribers: t('Subscribers'),
    unsubscribed: t('Unsubscribed'),
    removed: t('Blocked'),
  }),
)

type Props = {
  listQuery: PeopleQuery
  /** The whole text of the search field. */
  typed: string
  /** True if nothing matched exactly, so the list shows people with similar names. */
  similar: boolean
  counts: Record<PeopleFilter, number>
  /** Whether anyone has yet to confirm a subscription. They are listed under Subscribers. */
  hasUnconfirmed: boolean
  /** The toolbar's action and menu. */
  children: ReactNode
}

/** Searches people by name, email address or tag, and filters them by role. Works without JavaScript. */
export function PeopleToolbar({
  listQuery: { search, show, sort },
  typed,
  similar,
  counts,
  hasUnconfirmed,
  children,
}: Props): ReactNode {
  const shown = (each: PeopleFilter) => (each === 'everybody' ? '' : each)
  const links = peopleFilters.map((each) => ({
    label: filterLabels()[each],
    href: paths.organizePeople({ q: search, show: shown(each), sort }),
    current: each === show,
    count: counts[each],
    showsWhenEmpty: each === 'subscribers' && hasUnconfirmed,
  }))
  const searchForm = (
    <ListSearchForm
      label={t('Search by name, email or tag')}
      typed={typed}
      filter={{ similar, problem: null }}
      action={paths.organizePeople()}
      otherFilters={{ ...(show !== 'everybody' && { show }), ...(sort && { sort }) }}
      all={paths.organizePeople({ show: shown(show), sort })}
    />
  )

  return (
    <ListToolbar search={searchForm} filters={links}>
      {children}
    </ListToolbar>
  )
}
