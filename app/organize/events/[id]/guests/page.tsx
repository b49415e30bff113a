import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { approve } from '#app/organize/guest-actions'
import { OrganizeEventLayout } from '#app/organize/organize-event-layout.tsx'
import { RsvpsAwaitingApproval } from '#components/events/guests/approvals.tsx'
import { AttendanceLine } from '#components/events/guests/attendance-line.tsx'
import { RemoveGuestForm } from '#components/events/guests/guest-forms.tsx'
import { Section } from '#components/layout/page.tsx'
import { FocusedPanel } from '#components/ui/focused-panel.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { getWalkIns } from '#domains/events/check-in/queries'
import {
  getAttendanceSoFar,
  getGuests,
  getGuestsToApprove,
  getNamesOnlyOnBoard,
  getRemovableGuest,
} from '#domains/events/guests/queries'
import { guestListQuery } from '#domains/events/guests/schema'
import { type GuestListOptions, guestDisplayName } from '#domains/events/guests/view'
import { getEventWithGuestCounts } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import type { EventStatus } from '#domains/events/rules-status'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { decline, remove } from './actions.ts'
import { GuestList } from './guest-list.tsx'

export const generateMetadata = (): Metadata => ({ title: t('Organize: guests'), robots: { index: false } })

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
  const mayChangeGuests = mayEditEvents(actor) && !past && event.status === 'published'
  const walkIns = await getWalkIns(actor, id)
  const onlyOnBoard = await getNamesOnlyOnBoard(actor, id)
  const total = await getAttendanceSoFar(actor, id)
  const declines = guestToRemove?.state === 'to-approve'
  const toApprove = past || guestToRemove || usesToolbar(listQuery, asked) ? [] : await getGuestsToApprove(actor, id)
  const { search: q, show, sort, page } = listQuery
  return (
    <OrganizeEventLayout event={event} activePage="guests" done={asked.done}>
      <RsvpsAwaitingApproval
        event={event}
        guests={toApprove}
        total={{ rsvps: guests.counts['to-approve'], people: guests.people['to-approve'] }}
        approve={mayChangeGuests ? approve : null}
      />
      {mayChangeGuests && guestToRemove ? (
        <RemovalQuestion key={guestToRemove.id} name={guestDisplayName(guestToRemove)} declines={declines}>
          <RemoveGuestForm
            who={actor.id}
            action={declines ? decline : remove}
            declines={declines}
            eventId={id}
            guest={guestToRemove}
            back={paths.organizeGuests(id, { q, show, sort, page })}
          />
        </RemovalQuestion>
      ) : null}
      <GuestList
        {...{ event, past, mayChangeGuests, listQuery, asked, guests }}
        listedAbove={toApprove}
        emptyText={emptyGuestListText(event.status, past)}
      />
      <AttendanceLine total={total} past={past} />
      {onlyOnBoard.length > 0 ? (
        <p className="mt-6 wrap-anywhere">
          {tRich('Also on the board: {names}', { names: <bdi>{onlyOnBoard.join(', ')}</bdi> })}
        </p>
      ) : null}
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
    </OrganizeEventLayout>
  )
}

/**
 * Whether the viewer has asked the toolbar for something, which approvals above it would push off a phone's screen.
 * `show` is read as it was sent, since the list's options leave out the filters for invited people.
 */
function usesToolbar(
  { search, sort, page }: GuestListOptions,
  { show = 'all', open }: Record<string, unknown>,
): boolean {
  const hasApprovals = show === 'all' || show === 'to-approve'

  return Boolean(search || open) || !hasApprovals || sort !== 'order' || page > 1
}

function emptyGuestListText(status: EventStatus, past: boolean): string {
  if (past || status === 'cancelled') return t('No one RSVP’d.')
  return status === 'draft' ? t('Publish the event, and people can RSVP.') : t('No RSVPs yet. Share the event’s page.')
}

type RemovalQuestionProps = { name: string; declines: boolean; children: ReactNode }

function RemovalQuestion({ name, declines, children }: RemovalQuestionProps): ReactNode {
  const title = declines ? t('Decline {name}?', { name }) : t('Remove {name}?', { name })

  return (
    <FocusedPanel label={title} className="mb-12">
      <Section title={title}>{children}</Section>
    </FocusedPanel>
  )
}
