import type { ReactNode } from 'react'
import { ListToolbar } from '#components/organize/list-toolbar.tsx'
import { ListSearchForm } from '#components/search/list-search-form.tsx'
import {
  type GuestListFilter,
  type GuestListOptions,
  type GuestsPage,
  guestListFilters,
  guestStateLabels,
  type InviteeFilter,
  inviteeFilters,
} from '#domains/events/guests/view'
import type { InviteeCounts } from '#domains/events/invitations/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { answerLabel } from './invitee-table.tsx'

const filterLabels = (past: boolean): Record<GuestListFilter, string> => ({
  ...guestStateLabels(),
  all: t('All'),
  going: past ? t('Had a seat') : t('Going'),
  waitlisted: t('Waitlist'),
  came: past ? t('Came') : t('Here'),
  absent: past ? t('No-shows') : t('Not here yet'),
})

type Props = {
  eventId: string
  listQuery: GuestListOptions
  /** The whole text of the search field. */
  typed: string
  found: GuestsPage
  /** Null if the viewer may not see who was invited, or the event is over. */
  inviteeCounts: InviteeCounts | null
  /** If set, it replaces `listQuery.show`. */
  inviteeFilter: InviteeFilter | undefined
  past: boolean
  /** Whether the viewer sees email addresses. */
  addresses: boolean
  /** The toolbar's action and menu. */
  children: ReactNode
}

/** Searches and filters the guest list. Plain forms and links, which work without JavaScript. */
export function GuestToolbar({
  eventId,
  listQuery,
  typed,
  found: { similar, counts, people },
  inviteeCounts,
  inviteeFilter,
  past,
  addresses,
  children,
}: Props): ReactNode {
  const { search: q, sort } = listQuery
  const show = inviteeFilter?.show ?? listQuery.show
  const otherFilters = { show: show === 'all' ? '' : show, sort: sort === 'order' ? '' : sort }
  const href = (change: Partial<Record<'q' | 'show', string>>) =>
    paths.organizeGuests(eventId, { q, ...otherFilters, ...change })
  const link = (each: string, label: string, count: number) => ({
    label,
    count,
    href: href({ show: each === 'all' ? '' : each }),
    current: each === show,
  })

  const ofRsvps = guestListFilters.map((each) => link(each, filterLabels(past)[each], people[each]))

  // “Can’t make it” includes the canceled RSVPs. If it has no one else, it would repeat their filter.
  const listedAlready = { declined: counts.cancelled, unanswered: 0 }
  const ofInvitees = inviteeFilters.flatMap(({ show: each, answer }) => {
    const count = inviteeCounts?.[answer] ?? 0
    return each === show || count > listedAlready[answer] ? [link(each, answerLabel(answer), count)] : []
  })

  const isEmpty = counts.all === 0 && !inviteeCounts?.invited
  const search = (
    <ListSearchForm
      label={addresses ? t('Search by name or email address') : t('Search by name')}
      typed={typed}
      filter={{ similar: similar && !inviteeFilter, problem: null }}
      action={paths.organizeGuests(eventId)}
      otherFilters={Object.fromEntries(Object.entries(otherFilters).filter(([, value]) => value))}
      all={href({ q: '' })}
    />
  )

  return (
    <ListToolbar search={isEmpty ? null : search} filters={[...ofRsvps, ...ofInvitees]}>
      {children}
    </ListToolbar>
  )
}
