import type { ReactNode } from 'react'
import { formatEmailRecipients } from '#components/events/guests/format-email-recipients.ts'
import { GuestFilter } from '#components/events/guests/guest-filter.tsx'
import { filteredRsvpsText, GuestTable } from '#components/events/guests/guest-table.tsx'
import { InviteeTable } from '#components/events/guests/invitee-table.tsx'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { Pager } from '#components/ui/form/pager.tsx'
import { getAllGuests, getSeatPools } from '#domains/events/guests/queries'
import { type GuestListOptions, type GuestsPage, inviteeFilters } from '#domains/events/guests/view'
import { getInviteeCounts, getInvitees } from '#domains/events/invitations/queries'
import { maySeeEmailAddresses } from '#domains/events/policy'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { typedSearchText } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

/** Up to this many guests' email addresses can be copied from the page. Longer lists must be downloaded. */
const maxCopiedAddresses = 500

type Props = {
  eventId: string
  zone: string
  past: boolean
  listQuery: GuestListOptions
  /** The query string as it was sent. */
  asked: Record<string, string | string[] | undefined>
  guests: GuestsPage
  seatsTaken: number
  /** The action that gives a waitlisted guest a seat. Null if the viewer may not change the list. */
  seat: FormAction | null
  emptyText: string
}

/** The guest list with its filters. Two of them list invited people in place of RSVPs. */
export async function GuestList({
  eventId,
  zone,
  past,
  listQuery,
  asked,
  guests,
  seatsTaken,
  seat,
  emptyText,
}: Props): Promise<ReactNode> {
  const actor = await currentActor()
  const addresses = maySeeEmailAddresses(actor)

  const inviteeCounts = past ? null : await getInviteeCounts(actor, eventId)
  const inviteeFilter = inviteeCounts ? inviteeFilters.find(({ show }) => show === asked.show) : undefined
  const invitees = inviteeFilter && (await getInvitees(actor, eventId, inviteeFilter.answer, listQuery))

  const { search: q, show, sort } = listQuery
  const href = (page: number) => paths.organizeGuests(eventId, { q, show: inviteeFilter?.show ?? show, sort, page })
  const filter = (
    <GuestFilter
      {...{ eventId, listQuery, inviteeCounts, inviteeFilter, past, addresses, seatsTaken }}
      typed={typedSearchText.parse(asked.q)}
      found={guests}
    />
  )

  if (invitees)
    return (
      <>
        {filter}
        <InviteeTable answer={inviteeFilter.answer} invitees={invitees} search={q} />
        <Pager page={invitees.page} pages={invitees.pages} href={href} />
      </>
    )

  if (guests.counts.all === 0)
    return (
      <>
        {inviteeCounts?.invited ? filter : null}
        <p className="text-muted">{emptyText}</p>
      </>
    )

  const pools = seat && guests.counts.waitlisted > 0 ? await getSeatPools(actor, eventId) : {}
  return (
    <>
      {filter}
      <GuestTable {...{ eventId, listQuery, zone, past, seat, pools, addresses }} found={guests} />
      <Pager page={guests.page} pages={guests.pages} href={href} />
      {addresses ? <GuestDownloads eventId={eventId} show={show} counts={guests.counts} /> : null}
    </>
  )
}

type DownloadsProps = { eventId: string; show: GuestListOptions['show']; counts: GuestsPage['counts'] }

async function GuestDownloads({ eventId, show, counts }: DownloadsProps): Promise<ReactNode> {
  const filter = show === 'all' ? undefined : show
  const copied = counts.all <= maxCopiedAddresses ? await getAllGuests(await currentActor(), eventId) : null
  const going = copied?.ok ? copied.value.guests.filter(({ state }) => state === 'going') : []

  return (
    <div className="mt-6 grid justify-items-start gap-4">
      <div className="flex flex-wrap gap-3">
        <ButtonLink href={paths.api.guestsFile(eventId, 'xlsx', filter)} variant="secondary" size="small" plain>
          {t('Download for Excel')}
        </ButtonLink>
        <ButtonLink href={paths.api.guestsFile(eventId, undefined, filter)} variant="secondary" size="small" plain>
          {t('Download CSV')}
        </ButtonLink>
      </div>
      {filter ? (
        <p className="text-fine text-muted">
          {t('In the download: {rsvps}.', { rsvps: filteredRsvpsText(filter, counts[filter]) })}
        </p>
      ) : null}
      {going.length > 0 ? (
        <details className="fold w-full">
          <summary>{t('Copy email addresses')}</summary>
          <CopyableTextBox label={t('Names and email addresses of people going')} text={formatEmailRecipients(going)} />
        </details>
      ) : null}
    </div>
  )
}
