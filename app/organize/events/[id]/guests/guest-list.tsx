import type { ReactNode } from 'react'
import { approve } from '#app/organize/guest-actions'
import { formatEmailRecipients } from '#components/events/guests/format-email-recipients.ts'
import { AddGuestForm } from '#components/events/guests/guest-forms.tsx'
import { canCopyAddresses, GuestMenu } from '#components/events/guests/guest-menu.tsx'
import { GuestTable } from '#components/events/guests/guest-table.tsx'
import { GuestToolbar } from '#components/events/guests/guest-toolbar.tsx'
import { InviteeTable } from '#components/events/guests/invitee-table.tsx'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { ToolbarAddLink, toolbarIds } from '#components/organize/list-toolbar.tsx'
import { ToolbarPanel } from '#components/organize/toolbar-panel.tsx'
import { Pager } from '#components/ui/form/pager.tsx'
import { getAllGuests, getSeatPools } from '#domains/events/guests/queries'
import { type GuestListOptions, type GuestsPage, inviteeFilters } from '#domains/events/guests/view'
import { getInviteeCounts, getInvitees } from '#domains/events/invitations/queries'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { mayEditEvents, maySeeEmailAddresses } from '#domains/events/policy'
import { currentActor } from '#lib/http/current-request'
import { type GuestsPanel, paths } from '#lib/paths'
import { typedSearchText } from '#lib/text/schemas'
import { t } from '#lib/translation/t'
import { add, seat } from './actions.ts'

type Props = {
  event: ManagedEvent
  past: boolean
  mayChangeGuests: boolean
  listQuery: GuestListOptions
  /** The query string as it was sent. */
  asked: Record<string, string | string[] | undefined>
  guests: GuestsPage
  /** The guests whom the page lists for approval, and who therefore get no row here. */
  listedAbove: readonly { id: string }[]
  emptyText: string
}

/** The guest list with its toolbar. Two of its filters list invited people in place of RSVPs. */
export async function GuestList(props: Props): Promise<ReactNode> {
  const { event, past, mayChangeGuests, listQuery, asked, guests } = props
  const eventId = event.id
  const actor = await currentActor()
  const addresses = maySeeEmailAddresses(actor)

  const inviteeCounts = past ? null : await getInviteeCounts(actor, eventId)
  const inviteeFilter = inviteeCounts ? inviteeFilters.find(({ show }) => show === asked.show) : undefined
  const invitees = inviteeFilter && (await getInvitees(actor, eventId, inviteeFilter.answer, listQuery))

  const { search: q, show, sort } = listQuery
  const href = (change: { page?: number; open?: GuestsPanel }) =>
    paths.organizeGuests(eventId, {
      q,
      show: inviteeFilter?.show ?? (show === 'all' ? '' : show),
      sort: sort === 'order' ? '' : sort,
      ...change,
    })
  const { page, pages } = invitees || guests

  return (
    <>
      <GuestToolbar
        {...{ eventId, listQuery, inviteeCounts, inviteeFilter, past, addresses }}
        typed={typedSearchText.parse(asked.q)}
        found={guests}
      >
        {mayChangeGuests ? <ToolbarAddLink href={href({ open: 'add' })} label={t('Add a guest')} /> : null}
        <GuestMenu
          {...{ eventId, listQuery, addresses }}
          counts={guests.counts}
          people={guests.people}
          mayImport={mayEditEvents(actor) && event.status === 'published'}
          listsInvitees={Boolean(invitees)}
        />
      </GuestToolbar>
      {mayChangeGuests ? (
        <AddGuestForm
          action={add}
          eventId={eventId}
          separate={event.separateSeats}
          maxPlusOnes={event.plusOnes}
          panel={{ isOpen: asked.open === 'add', closeHref: href({}), openerId: toolbarIds.add }}
        />
      ) : null}
      {asked.open === 'addresses' && addresses && canCopyAddresses(guests.counts) ? (
        <AddressesToCopy eventId={eventId} closeHref={href({})} />
      ) : null}
      {invitees ? <InviteeTable answer={inviteeFilter.answer} invitees={invitees} search={q} /> : <Rsvps {...props} />}
      <Pager page={page} pages={pages} href={(to) => href({ page: to })} />
    </>
  )
}

async function Rsvps(props: Props): Promise<ReactNode> {
  const { event, past, mayChangeGuests, listQuery, guests, listedAbove, emptyText } = props
  if (guests.counts.all === 0) return <p className="text-muted">{emptyText}</p>

  const rows = guests.guests.filter(({ id }) => !listedAbove.some((above) => above.id === id))
  if (rows.length === 0 && listedAbove.length > 0) return null

  const actor = await currentActor()
  const pools = mayChangeGuests && guests.counts.waitlisted > 0 ? await getSeatPools(actor, event.id) : {}
  return (
    <>
      <GuestTable
        {...{ listQuery, past, pools }}
        eventId={event.id}
        zone={event.timeZone}
        actions={mayChangeGuests ? { seat, approve } : null}
        addresses={maySeeEmailAddresses(actor)}
        found={{ ...guests, guests: rows, found: guests.found - listedAbove.length }}
      />
      {guests.people.all > guests.counts.all ? (
        <p className="mt-3 text-fine text-muted">
          {t('The numbers above include plus-ones and walk-ins, who have no row here.')}
        </p>
      ) : null}
    </>
  )
}

async function AddressesToCopy({ eventId, closeHref }: { eventId: string; closeHref: string }): Promise<ReactNode> {
  const all = await getAllGuests(await currentActor(), eventId)
  const going = all.ok ? all.value.guests.filter(({ state }) => state === 'going') : []
  const label = t('Names and email addresses of people going')

  return (
    <ToolbarPanel title={label} isOpen closeHref={closeHref} openerId={toolbarIds.menu}>
      <CopyableTextBox label={label} text={formatEmailRecipients(going)} />
    </ToolbarPanel>
  )
}
