import type { ReactNode } from 'react'
import { MoreMenu } from '#components/organize/more-menu.tsx'
import { WithAvatar } from '#components/organize/with-avatar.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { CellNote, OnPhone, Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import {
  type GuestListOptions,
  type GuestsPage,
  guestDisplayName,
  guestStateLabels,
  type ManagedGuest,
  stayedHomeText,
} from '#domains/events/guests/view'
import { isActiveRsvp, isEndedByOrganizer, isOnWaitlist } from '#domains/events/rules-guest-state'
import { hasRoomFor, type SeatPlan } from '#domains/events/seats-and-waitlist/rules'
import { modeNames } from '#domains/events/view'
import { paths } from '#lib/paths'
import { formatShortMonthAndDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { ApproveForm } from './approve-form.tsx'

type GuestTableProps = {
  eventId: string
  found: GuestsPage
  listQuery: GuestListOptions
  zone: string
  past: boolean
  /** Null if the viewer may not change the list. */
  actions: { seat: FormAction; approve: FormAction } | null
  pools: SeatPlan['pools']
  /** Whether the viewer sees email addresses, and so may open people’s pages. */
  addresses: boolean
}

export function GuestTable({
  eventId,
  found,
  listQuery,
  zone,
  past,
  actions,
  pools,
  addresses,
}: GuestTableProps): ReactNode {
  const { search: q, show, sort, page } = listQuery
  const numbered = show === 'waitlisted' && sort === 'order' && !q
  const separate = found.guests.some(({ mode }) => mode !== null)
  const hasPlusOnes = found.guests.some(({ plusOnes }) => plusOnes > 0)
  return (
    <Table
      caption={guestTableCaption(found, listQuery)}
      middle
      hideHeads
      empty={<p className="text-muted">{q ? t('No guest found. Try a part of the name.') : t('No one here.')}</p>}
      columns={[
        { label: t('Name'), className: 'md:min-w-40' },
        ...(addresses ? [{ label: t('Email') }] : []),
        { label: t('Status') },
        ...(separate ? [{ label: t('Joins') }] : []),
        ...(hasPlusOnes ? [{ label: t('Brings') }] : []),
        { label: t('RSVP’d') },
        ...(actions ? [{ label: t('Change'), hideLabel: true }] : []),
      ]}
      rows={found.guests.map((guest, at) => ({
        key: guest.id,
        cells: [
          <WithAvatar key="name" name={guest.name}>
            {numbered ? <span className="fact mr-3 text-muted">{found.before + at + 1}.</span> : null}
            <GuestName guest={guest} isLink={addresses} />
            {guest.answers.map(({ question, answer }) => (
              <CellNote key={question}>
                <bdi>
                  {question} {answer}
                </bdi>
              </CellNote>
            ))}
            {guest.earlierAnswers?.map(({ question, answer }) => (
              <CellNote key={question}>
                <bdi>
                  {question} {t('{answer} (earlier answer)', { answer })}
                </bdi>
              </CellNote>
            ))}
          </WithAvatar>,
          ...(addresses
            ? [
                <span key="email" className="text-muted wrap-anywhere sm:inline-block lg:min-w-[12rem]">
                  {guest.email}
                </span>,
              ]
            : []),
          <GuestStatus key="status" guest={guest} past={past} counted={found.counts.absent > 0} />,
          ...(separate
            ? [
                <span key="mode">
                  {guest.mode ? modeNames()[guest.mode] : ''}
                  {guest.wanted ? <span className="text-muted">{`, ${t('waits to switch')}`}</span> : null}
                </span>,
              ]
            : []),
          ...(hasPlusOnes ? [<PlusOnes key="brings" guest={guest} />] : []),
          <OnPhone key="asked" words={null}>
            <span className="fact whitespace-nowrap text-muted">{formatShortMonthAndDay(guest.askedAt, zone)}</span>
          </OnPhone>,
          !isActiveRsvp(guest.state) ? null : (
            <span key="change" className="flex flex-wrap items-center justify-end gap-2">
              {actions && guest.state === 'to-approve' ? (
                <ApproveForm
                  action={actions.approve}
                  eventId={eventId}
                  personId={guest.id}
                  name={guestDisplayName(guest)}
                />
              ) : null}
              {actions && (isOnWaitlist(guest.state) || guest.wanted) ? (
                <GiveSeatForm action={actions.seat} {...{ eventId, guest, pools }} />
              ) : null}
              <RemoveGuestLink
                guest={guest}
                href={paths.organizeGuests(eventId, { q, show, sort, page, remove: guest.id })}
              />
            </span>
          ),
        ],
      }))}
    />
  )
}

function GuestName({ guest, isLink }: { guest: ManagedGuest; isLink: boolean }): ReactNode {
  const name = <bdi>{guest.name || t('No name yet')}</bdi>
  if (!isLink) return name

  return (
    <TextLink href={paths.organizePerson(guest.id)} className="title-link">
      {name}
    </TextLink>
  )
}

/** Decline is one of two usual answers to a request, so it isn't in the menu. */
function RemoveGuestLink({ guest, href }: { guest: ManagedGuest; href: string }): ReactNode {
  const name = guestDisplayName(guest)
  if (guest.state === 'to-approve')
    return (
      <ButtonLink href={href} variant="secondary" size="small">
        {tRich('Decline <hidden>{name}</hidden>', { name, hidden: <span className="sr-only" /> })}
      </ButtonLink>
    )

  return (
    <MoreMenu subject={name}>
      <ButtonLink href={href} variant="secondary">
        <span>{tRich('Remove {name}', { name: <bdi>{name}</bdi> })}</span>
      </ButtonLink>
    </MoreMenu>
  )
}

type GiveSeatProps = Pick<GuestTableProps, 'eventId' | 'pools'> & { action: FormAction; guest: ManagedGuest }

/** Asks first if the party doesn't fit. */
function GiveSeatForm({ action, eventId, guest, pools }: GiveSeatProps): ReactNode {
  const name = guestDisplayName(guest)
  const size = 1 + guest.plusOnes
  const fields = { id: eventId, personId: guest.id }
  const label = tRich('Give seat<hidden> to {name}</hidden>', {
    name: <bdi>{name}</bdi>,
    hidden: <span className="sr-only" />,
  })

  if (hasRoomFor({ pools }, { pool: guest.wanted ?? guest.mode ?? 'all', size, offeredUntil: guest.offeredUntil }))
    return (
      <SingleButtonForm action={action} fields={fields}>
        <SubmitButton variant="secondary" size="small">
          {label}
        </SubmitButton>
      </SingleButtonForm>
    )

  return (
    <SingleButtonForm action={action} fields={{ ...fields, overLimit: 'yes' }}>
      <ConfirmButton
        variant="secondary"
        size="small"
        question={t('Go over the limit for {name}?', { name })}
        text={t(
          'This guest gets {count, plural, one {a seat} other {# seats}} and an email. The limit stays the same for everyone else.',
          { count: size },
        )}
        yes={t('Go over the limit')}
      >
        {label}
      </ConfirmButton>
    </SingleButtonForm>
  )
}

function PlusOnes({ guest: { plusOnes: count, plusOnesAtHome } }: { guest: ManagedGuest }): ReactNode {
  if (count === 0) return null

  const brings = t('brings {count, plural, one {# person} other {# people}}', { count })
  return plusOnesAtHome === 0 ? brings : `${brings} · ${stayedHomeText(plusOnesAtHome)}`
}

type GuestStatusProps = {
  guest: ManagedGuest
  past: boolean
  /** Whether guests were checked in at this event, so that a guest without a check-in is a no-show. */
  counted: boolean
}

function GuestStatus({ guest: { state, came, cameOnline, stillComing }, past, counted }: GuestStatusProps): ReactNode {
  if (came && !isEndedByOrganizer(state)) {
    if (cameOnline) return <Badge tone="yes">{past ? t('Came online') : t('Here online')}</Badge>
    return <Badge tone="yes">{past ? t('Came') : t('Here')}</Badge>
  }
  if (state === 'going' && past)
    return <span className="text-muted">{counted ? t('Didn’t come') : t('Had a seat')}</span>
  if (state === 'going') return <Badge tone="yes">{stillComing ? t('Still coming') : t('Going')}</Badge>
  return <span className="text-muted">{guestStateLabels()[state]}</span>
}

function guestTableCaption({ found: count, similar }: GuestsPage, { search, show }: GuestListOptions): string {
  if (search)
    return similar
      ? t('{count, plural, one {# RSVP} other {# RSVPs}} with a name like “{search}”', { count, search })
      : t('{count, plural, one {# RSVP} other {# RSVPs}} with “{search}”', { count, search })

  const captions = {
    all: t('{count, plural, one {# RSVP} other {# RSVPs}}', { count }),
    going: t('{count, plural, one {# RSVP} other {# RSVPs}} with a seat', { count }),
    waitlisted: t('{count, plural, one {# RSVP} other {# RSVPs}} on the waitlist, next first', { count }),
    'to-approve': t('{count, plural, one {# RSVP} other {# RSVPs}} to approve', { count }),
    cancelled: t('{count, plural, one {# RSVP} other {# RSVPs}} canceled', { count }),
    declined: t('{count, plural, one {# RSVP} other {# RSVPs}} declined', { count }),
    removed: t('{count, plural, one {# RSVP} other {# RSVPs}} removed', { count }),
    blocked: t('{count, plural, one {# RSVP} other {# RSVPs}} blocked', { count }),
    came: t('{count, plural, one {# RSVP} other {# RSVPs}} checked in or on the board', { count }),
    absent: t('{count, plural, one {# RSVP} other {# RSVPs}} not checked in', { count }),
  }
  return captions[show]
}
