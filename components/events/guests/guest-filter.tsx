import type { ReactNode } from 'react'
import { FilterLinks } from '#components/organize/filter-links.tsx'
import { ListSearchForm } from '#components/search/list-search-form.tsx'
import {
  type GuestListFilter,
  type GuestListOptions,
  type GuestSort,
  type GuestsPage,
  guestListFilters,
  guestSorts,
  guestStateLabels,
} from '#lib/events/guests/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const filterLabels = (past: boolean): Record<GuestListFilter, string> => ({
  ...guestStateLabels(),
  all: t('All'),
  going: past ? t('Had a seat') : t('Going'),
  waitlisted: t('Waitlist'),
  came: past ? t('Came') : t('Here'),
  absent: past ? t('No-shows') : t('Not here yet'),
})
const alwaysShownFilters: readonly GuestListFilter[] = ['all', 'going', 'waitlisted', 'cancelled']
const sortLabels = perLanguage(
  (): Record<GuestSort, string> => ({ order: t('By status'), name: t('By name'), latest: t('Latest first') }),
)

/** Searches, filters and sorts the guest list. Plain forms and links, which work without JavaScript. */
export function GuestFilter({
  eventId,
  listQuery: { search: q, show, sort },
  typed,
  found: { similar, counts },
  past,
  addresses,
}: {
  eventId: string
  listQuery: GuestListOptions
  /** The whole text of the search field. */
  typed: string
  found: GuestsPage
  past: boolean
  /** Whether the viewer sees email addresses. */
  addresses: boolean
}): ReactNode {
  const words = filterLabels(past)
  const otherFilters = { show: show === 'all' ? '' : show, sort: sort === 'order' ? '' : sort }
  const href = (change: Partial<Record<'q' | 'show' | 'sort', string>>) =>
    paths.organizeGuests(eventId, { q, ...otherFilters, ...change })
  return (
    <>
      <ListSearchForm
        label={addresses ? t('Search by name or email address') : t('Search by name')}
        typed={typed}
        filter={{ similar, problem: null }}
        action={paths.organizeGuests(eventId)}
        otherFilters={Object.fromEntries(Object.entries(otherFilters).filter(([, value]) => value))}
        all={href({ q: '' })}
      />
      <FilterLinks
        label={t('Show')}
        links={guestListFilters
          .filter((each) => each === show || counts[each] > 0 || alwaysShownFilters.includes(each))
          .map((each) => ({
            label: words[each],
            href: href({ show: each === 'all' ? '' : each }),
            current: each === show,
            count: counts[each],
          }))}
      />
      <FilterLinks
        label={t('Sort')}
        links={guestSorts.map((each) => ({
          label: sortLabels()[each],
          href: href({ sort: each === 'order' ? '' : each }),
          current: each === sort,
        }))}
      />
    </>
  )
}
