import { Copy, Download, Upload } from 'lucide'
import type { ReactNode } from 'react'
import { toolbarIds } from '#components/organize/list-toolbar.tsx'
import { MoreMenu, MoreMenuLink } from '#components/organize/more-menu.tsx'
import { SortLinks } from '#components/organize/sort-links.tsx'
import {
  type GuestListFilter,
  type GuestListOptions,
  type GuestSort,
  type GuestsPage,
  guestSorts,
} from '#domains/events/guests/view'
import { type GuestsPanel, paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Up to this many guests' email addresses can be copied from the page. Longer lists must be downloaded. */
const maxCopiedAddresses = 500

export function canCopyAddresses({ all, going }: GuestsPage['counts']): boolean {
  return going > 0 && all <= maxCopiedAddresses
}

type Props = {
  eventId: string
  listQuery: GuestListOptions
  counts: GuestsPage['counts']
  people: GuestsPage['people']
  /** Whether the viewer sees email addresses. */
  addresses: boolean
  mayImport: boolean
  /** Whether the list shows invited people, whom the downloads and orders don't apply to. */
  listsInvitees: boolean
}

/** The rare actions on a guest list: download, copy, import and sort. */
export function GuestMenu({
  eventId,
  listQuery,
  counts,
  people,
  addresses,
  mayImport,
  listsInvitees,
}: Props): ReactNode {
  const hasRsvps = counts.all > 0 && !listsInvitees
  const { search: q, show, sort } = listQuery
  const hasDownloads = addresses && people[show] > 0 && !listsInvitees
  if (!hasRsvps && !hasDownloads && !mayImport) return null

  const href = (change: { sort?: string; open?: GuestsPanel }) =>
    paths.organizeGuests(eventId, { q, show: show === 'all' ? '' : show, sort, ...change })
  const labels: Record<GuestSort, string> = { order: t('By status'), name: t('By name'), latest: t('Newest first') }
  const orders = guestSorts.map((each) => ({
    label: labels[each],
    href: href({ sort: each === 'order' ? '' : each }),
    current: each === sort,
  }))

  return (
    <MoreMenu id={toolbarIds.menu} subject={t('Guests')}>
      {hasDownloads ? <Downloads eventId={eventId} show={show} count={people[show]} /> : null}
      {hasRsvps && addresses && canCopyAddresses(counts) ? (
        <MoreMenuLink href={href({ open: 'addresses' })} icon={Copy}>
          {t('Copy email addresses')}
        </MoreMenuLink>
      ) : null}
      {mayImport ? (
        <MoreMenuLink href={paths.organizeImport(eventId)} icon={Upload}>
          {t('Import guests')}
        </MoreMenuLink>
      ) : null}
      {hasRsvps ? <SortLinks orders={orders} /> : null}
    </MoreMenu>
  )
}

function Downloads({ eventId, show, count }: { eventId: string; show: GuestListFilter; count: number }): ReactNode {
  const filter = show === 'all' ? undefined : show

  return (
    <>
      <MoreMenuLink href={paths.api.guestsFile(eventId, 'xlsx', filter)} icon={Download} plain>
        {t('Download for Excel')}
      </MoreMenuLink>
      <MoreMenuLink href={paths.api.guestsFile(eventId, undefined, filter)} icon={Download} plain>
        {t('Download CSV')}
      </MoreMenuLink>
      {filter ? <p>{t('In the download: {count, plural, one {# person} other {# people}}.', { count })}</p> : null}
    </>
  )
}
