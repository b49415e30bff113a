import type { ReactNode } from 'react'
import { FilterLinks } from '#components/organize/filter-links.tsx'
import { paths } from '#lib/paths'
import { type PeopleFilter, type PeopleQuery, peopleFilters } from '#lib/people/view-people-list'
import { ListSearchForm } from './list-search-form.tsx'

const filterLabels: Record<PeopleFilter, string> = {
  everybody: 'Everyone',
  organizers: 'Organizers',
  subscribers: 'Subscribers',
  unsubscribed: 'Unsubscribed',
  removed: 'Blocked',
}

type Props = {
  listQuery: PeopleQuery
  /** True if nothing matched exactly, so the list shows people with similar names. */
  similar: boolean
  counts: Record<PeopleFilter, number>
}

/** Searches people by name, email address or tag, and filters them by role. Works without JavaScript. */
export function PeopleSearch({ listQuery: { search, show, sort }, similar, counts }: Props): ReactNode {
  const shown = (each: PeopleFilter) => (each === 'everybody' ? '' : each)
  const links = peopleFilters.map((each) => ({
    label: filterLabels[each],
    href: paths.organizePeople({ q: search, show: shown(each), sort }),
    current: each === show,
    count: counts[each],
  }))
  return (
    <>
      <ListSearchForm
        label="Search by name, email or tag"
        typed={search}
        filter={{ similar, problem: null }}
        action={paths.organizePeople()}
        otherFilters={{ ...(show !== 'everybody' && { show }), ...(sort && { sort }) }}
        all={paths.organizePeople({ show: shown(show), sort })}
        maxLength={100}
      />
      <FilterLinks label="Show" links={links} />
    </>
  )
}
