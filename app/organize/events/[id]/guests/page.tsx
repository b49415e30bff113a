import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { refusedPage, requireMember } from '#app/guard'
import { RsvpsAwaitingApproval } from '#components/events/guests/approvals.tsx'
import { AttendanceLine } from '#components/events/guests/attendance-line.tsx'
import { formatEmailRecipients } from '#components/events/guests/format-email-recipients.ts'
import { GuestFilter } from '#components/events/guests/guest-filter.tsx'
import { AddGuestForm, RemoveGuestForm } from '#components/events/guests/guest-forms.tsx'
import { GuestTable } from '#components/events/guests/guest-table.tsx'
import { InviteeGroups } from '#components/events/guests/invitee-groups.tsx'
import { OrganizeEventLayout } from '#components/events/overview/organize-event-layout.tsx'
import { Section } from '#components/layout/page.tsx'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { Pager } from '#components/organize/pager.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { getWalkIns } from '#lib/events/check-in/queries'
import {
  getAllGuests,
  getAttendanceSoFar,
  getGuests,
  getGuestsToApprove,
  getRemovableGuest,
} from '#lib/events/guests/queries'
import { guestListQuery } from '#lib/events/guests/schema'
import { guestDisplayName } from '#lib/events/guests/view'
import { getInviteeGroups } from '#lib/events/invitations/queries'
import { getEventWithGuestCounts } from '#lib/events/pages/queries'
import { mayEditEvents, maySeeEmailAddresses } from '#lib/events/policy'
import type { EventStatus } from '#lib/events/rules-status'
import { paths } from '#lib/paths'
import { typedSearchText } from '#lib/text'
import { t } from '#lib/translation/t'
import { add, approve, decline, remove, seat } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: guests'), robots: { index: false } })

/** Up to this many guests' email addresses can be copied from the page. Longer lists must be downloaded. */
const maxCopiedAddresses = 500

export default async function GuestsPage({
  params,
  searchParams,
}: PageProps<'/organize/events/[id]/guests'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeGuests(id))
  const asked = await searchParams
  const listQuery = guestListQuery.parse(asked)
  const [found, list] = await Promise.all([getEventWithGuestCounts(actor, id), getGuests(actor, id, listQuery)])
  if (!found.ok) return refusedPage(found.failure)
  if (!list.ok) return refusedPage(list.failure)
  const event = found.value
  const guests = list.value
  const guestToRemove = await getRemovableGuest(actor, id, asked.remove)
  const now = new Date()
  const past = event.overAt <= now
  const edits = mayEditEvents(actor)
  const mayChangeGuests = edits && !past && event.status === 'published'
  const addresses = maySeeEmailAddresses(actor)
  const copied = addresses && guests.counts.all <= maxCopiedAddresses ? await getAllGuests(actor, id) : null
  const going = copied?.ok ? copied.value.guests.filter(({ state }) => state === 'going') : []
  const walkIns = await getWalkIns(actor, id)
  const total = await getAttendanceSoFar(actor, id)
  const invitees = past ? [] : await getInviteeGroups(actor, id)
  const declines = guestToRemove?.state === 'to-approve'
  const toApprove = past || guestToRemove ? [] : await getGuestsToApprove(actor, id)
  const { search: q, show, sort } = listQuery
  const href = (page: number) => paths.organizeGuests(id, { q, show, sort, page })
  return (
    <OrganizeEventLayout event={event} activePage="guests" edits={edits} now={now} done={asked.done}>
      <RsvpsAwaitingApproval
        event={event}
        guests={toApprove}
        total={guests.counts['to-approve']}
        approve={mayChangeGuests ? approve : null}
      />
      {mayChangeGuests && guestToRemove ? (
        <Section
          title={
            declines
              ? t('Decline {name}?', { name: guestDisplayName(guestToRemove) })
              : t('Remove {name}?', { name: guestDisplayName(guestToRemove) })
          }
          className="mb-12"
        >
          <RemoveGuestForm
            key={guestToRemove.id}
            who={actor.id}
            action={declines ? decline : remove}
            declines={declines}
            eventId={id}
            guest={guestToRemove}
            back={href(listQuery.page)}
          />
        </Section>
      ) : null}
      <AttendanceLine withRsvp={guests.counts.came} total={total} past={past} />
      {guests.counts.all === 0 ? (
        <EmptyState>{emptyGuestListText(event.status, past)}</EmptyState>
      ) : (
        <>
          <GuestFilter
            eventId={id}
            listQuery={listQuery}
            typed={typedSearchText.parse(asked.q)}
            found={guests}
            past={past}
            addresses={addresses}
          />
          <GuestTable
            eventId={id}
            found={guests}
            listQuery={listQuery}
            zone={event.timeZone}
            past={past}
            seat={mayChangeGuests ? seat : null}
            addresses={addresses}
          />
          <Pager page={guests.page} pages={guests.pages} href={href} />
          {addresses ? (
            <div className="mt-6 grid justify-items-start gap-4">
              <div className="flex flex-wrap gap-3">
                <ButtonLink href={paths.api.guestsFile(id, 'xlsx')} variant="secondary" size="small" plain>
                  {t('Download for Excel')}
                </ButtonLink>
                <ButtonLink href={paths.api.guestsFile(id)} variant="secondary" size="small" plain>
                  {t('Download CSV')}
                </ButtonLink>
              </div>
              {going.length > 0 ? (
                <details className="fold w-full">
                  <summary>{t('Copy email addresses')}</summary>
                  <CopyableTextBox
                    label={t('Names and email addresses of people going')}
                    text={formatEmailRecipients(going)}
                  />
                </details>
              ) : null}
            </div>
          ) : null}
        </>
      )}
      {guests.unconfirmed > 0 && !past ? (
        <p className="mt-6 text-muted">
          {t(
            'Unconfirmed: {count, plural, one {# person} other {# people}} filled in the form, but didn’t confirm by email yet.',
            { count: guests.unconfirmed },
          )}
        </p>
      ) : null}
      {walkIns.length > 0 ? (
        <p className="mt-6 wrap-anywhere">
          {tRich('Came without an RSVP: {names}', { names: <bdi>{walkIns.map(({ name }) => name).join(', ')}</bdi> })}
        </p>
      ) : null}
      {edits && event.status === 'published' ? (
        <ButtonLink href={paths.organizeImport(id)} variant="secondary" size="small" className="mt-6">
          {t('Import guests')}
        </ButtonLink>
      ) : null}
      <InviteeGroups groups={invitees} canceled={guests.counts.cancelled} />
      {mayChangeGuests ? (
        <Section title={t('Add a guest')} className="mt-12">
          <AddGuestForm action={add} eventId={id} separate={event.separateSeats} />
        </Section>
      ) : null}
    </OrganizeEventLayout>
  )
}

function emptyGuestListText(status: EventStatus, past: boolean): string {
  if (past || status === 'cancelled') return t('No one RSVP’d.')
  return status === 'draft' ? t('Publish the event, and people can RSVP.') : t('No RSVPs yet. Share the event’s page.')
}
