import type { ReactNode } from 'react'
import { type BoardState, hasNotesOnBoard } from '#components/events/board-link.tsx'
import { SeatAvailability } from '#components/events/seat-availability.tsx'
import { CheckYourEmailNotice } from '#components/people/check-your-email-notice.tsx'
import { EmailLimitNote } from '#components/people/email-limit-note.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { Checkbox } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { InvitationView, RememberedSeat } from '#domains/events/invitations/view'
import type { EventRole } from '#domains/events/roles/rules'
import { type UndoView, undoCancelPromptTexts } from '#domains/events/rsvp/view-undo-cancellation'
import { isActiveRsvp, isEndedByOrganizer } from '#domains/events/rules-guest-state'
import { offersWaitlist, seatOfferLabel, waitsForFreeSeats } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView, NameChoice } from '#domains/events/view'
import type { Draft, SentForm } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { AwaitingApprovalNotice, RsvpRejectedNotice } from './approval-notices.tsx'
import { CancelRsvpButton } from './cancel-rsvp-button.tsx'
import { ExtraRsvpFields, rsvpButtonLabel } from './extra-rsvp-fields.tsx'
import { InPersonOrOnlineField } from './in-person-or-online-field.tsx'
import { DeclinedNotice, InvitedRsvpStatus, NotYouButton } from './invited-rsvp-status.tsx'
import { PartySeats } from './party-seats.tsx'
import { ResendRsvpLink } from './resend-rsvp-link.tsx'
import { RsvpForm } from './rsvp-form.tsx'
import { type RsvpCodeView, RsvpSentNotice } from './rsvp-sent-notice.tsx'
import { seatSavedText } from './seat-saved-text.ts'
import { ShareEventPrompt } from './share-event-prompt.tsx'
import { ShowNameFields } from './show-name-fields.tsx'
import { TimeZoneField } from './time-zone-field.tsx'

export type MemberRsvpActions = Readonly<Record<'rsvp' | 'cancel' | 'undo', (form: FormData) => Promise<void>>>

export type RsvpCardProps = {
  event: EventPageView
  board: BoardState
  past: boolean
  /** The signed-in member. Null for visitors, who get the RSVP form instead. */
  member: {
    name: string
    email: string
    acts: MemberRsvpActions
    subscribed: boolean
    /** Null if they have an RSVP already. */
    nameChoice: NameChoice | null
    /** The URL of the member’s RSVP, if they have one. */
    link: string | null
    /** The roles that the member gives up by canceling the RSVP. */
    roles: readonly EventRole[]
    /** What Undo would restore, if the member canceled their RSVP. */
    undo: UndoView | null
    declined: InvitationView['declined']
  } | null
  /** The RSVP that a visitor's browser remembers in a cookie. */
  remembered: RememberedSeat | null
  draft: Draft | null
  /** The rejected input of the form that resends the RSVP link. */
  againDraft: Draft | null
  /** Whether the meeting is on, and this viewer has no link to its call. */
  lacksCall?: boolean
  /** Which email was just sent: the guest's Confirm link, their RSVP link, or a Confirm link for someone else. */
  sent: 'request' | 'link' | 'other' | null
  /** Where their RSVP link went. */
  sentTo: SentForm | null
  code: RsvpCodeView | null
  /** Whether the member's last RSVP change was refused by the hourly rate limit. */
  later: boolean
  /** The URL of the local mailbox; null in production. */
  mailbox: string | null
}

/** The card's heading, and flags for what this viewer can do now. `isNew` is true if they can make a new RSVP. */
export function rsvpCardState({ event, past, member, remembered }: RsvpCardProps) {
  const full = offersWaitlist(event)
  const state = event.mine?.state ?? remembered?.state
  const hasRsvp = isActiveRsvp(state)
  // Moderators need no seat. One who canceled is offered Undo only if it gives back a seat, not a waitlist place.
  const undo = event.moderates && !member?.undo?.seat ? null : (member?.undo ?? null)
  const upcoming = event.status === 'published' && !past
  const open = upcoming && (hasRsvp || undo !== null || !event.rsvpsClosed)
  const title = (): string => {
    if (event.status !== 'published') return event.status === 'draft' ? t('Draft') : t('Canceled')
    if (!open) return upcoming ? t('RSVPs are closed') : t('This event is over')
    if (hasRsvp)
      return state === 'going'
        ? t('You’re going')
        : state === 'to-approve'
          ? t('Waiting for approval')
          : t('You’re on the waitlist')
    if (undo) return undoCancelPromptTexts(undo).title
    if (event.moderates) return t('You moderate this event')
    return seatOfferLabel(event)
  }
  return { full, undo, upcoming, open, title: title(), isNew: open && !hasRsvp && !undo && !event.moderates }
}

export function RsvpCard(props: RsvpCardProps): ReactNode {
  const { event, past } = props
  const { full, undo, upcoming, open, title } = rsvpCardState(props)
  // Guests without an account may need their RSVP link resent even after RSVPs have closed.
  const canResendLink = props.member === null && upcoming
  // The code of a form that was sent before the deadline works after it.
  const mayStillConfirm = upcoming && Boolean(props.code)
  const isOnlyWayToCall = props.lacksCall === true && (full || !open || props.remembered !== null)
  return (
    <Card as="section" tone={open ? 'act' : 'plain'} id="rsvp" aria-labelledby="rsvp-title" className="scroll-mt-6">
      <div className="mb-4 flex flex-wrap items-center justify-between gap-x-6 gap-y-2">
        <h2 id="rsvp-title" className="text-title">
          {title}
        </h2>
        {/* Moderators need no seat, so they don't see the seat count. */}
        {upcoming && !event.moderates ? <SeatAvailability event={event} /> : null}
      </div>
      {upcoming ? <EmailOutageNotice className="mb-4" /> : null}
      {canResendLink && props.sent === 'link' ? (
        <CheckYourEmailNotice mailbox={props.mailbox} sentTo={props.sentTo} again={paths.rsvpForm(event.slug)}>
          {props.remembered
            ? t('We’ve sent you your link.')
            : t('If you have an RSVP with this address, we’ve sent you its link.')}
        </CheckYourEmailNotice>
      ) : open || mayStillConfirm ? (
        <RsvpCardBody {...props} full={full} undo={undo} />
      ) : (
        <RsvpsClosed event={event} board={props.board} over={past} />
      )}
      {canResendLink && props.sent === null ? (
        <ResendRsvpLink
          slug={event.slug}
          draft={props.againDraft}
          known={props.remembered !== null}
          open={isOnlyWayToCall}
        />
      ) : null}
    </Card>
  )
}

function RsvpCardBody({
  board,
  event,
  member,
  remembered,
  draft,
  sent,
  code,
  later,
  mailbox,
  full,
  undo,
}: RsvpCardProps & { full: boolean; undo: UndoView | null }): ReactNode {
  if (code || (sent && !member)) return <RsvpSentNotice event={event} board={board} code={code} mailbox={mailbox} />
  if (remembered)
    return (
      <div className="grid gap-4">
        <div className="wrap-anywhere">
          {tRich('You RSVP’d as {name}.', {
            name: (
              <strong>
                <bdi>{remembered.name}</bdi>
              </strong>
            ),
          })}{' '}
          <NotYouButton slug={event.slug} />
        </div>
        <InvitedRsvpStatus state={remembered.state} />
        <ShareEventPrompt event={event} state={remembered.state} />
      </div>
    )
  // Visitors get the form. So does a member whose RSVP for another person was rejected, so that they can correct it. An
  // email address in `draft` identifies that case, since a member's own RSVP has no email field.
  if (!member || draft?.values.email) return <RsvpForm event={event} board={board} draft={draft} />
  return (
    <div className="grid gap-4">
      {sent === 'other' ? (
        <Notice title={t('We’ve emailed them a link.')}>
          <p>{t('Their RSVP isn’t final until they confirm it.')}</p>
          <EmailLimitNote />
        </Notice>
      ) : null}
      {later ? (
        <Notice tone="warning" title={t('Nothing changed.')}>
          {t('You’ve changed your RSVP too many times this hour. Try again later.')}
        </Notice>
      ) : null}
      {member.declined ? <DeclinedNotice {...member.declined} /> : null}
      {undo ? (
        <UndoCancelForm event={event} undo={undo} act={member.acts.undo} />
      ) : (
        <MemberRsvp event={event} board={board} member={member} full={full} draft={draft} />
      )}
      {undo ? null : <EmailAddressLine email={member.email} />}
    </div>
  )
}

/** A phone stays signed in long after its owner has left a job, and that job's mailbox. */
function EmailAddressLine({ email }: { email: string }): ReactNode {
  return (
    <p className="text-fine text-muted wrap-anywhere">
      {tRich('We email the details to {email}. <link>Change address</link>', {
        email: <bdi>{email}</bdi>,
        link: <TextLink href={`${paths.settings()}#address`} />,
      })}
    </p>
  )
}

function MemberRsvp({
  event,
  board,
  member: { name, acts, subscribed, nameChoice, link, roles },
  full,
  draft,
}: {
  event: EventPageView
  board: BoardState
  member: NonNullable<RsvpCardProps['member']>
  full: boolean
  draft: Draft | null
}): ReactNode {
  const { mine } = event
  if (event.moderates && !isActiveRsvp(mine?.state))
    return <ModeratorRsvp event={event} acts={acts} full={full} nameChoice={nameChoice} draft={draft} />
  if (mine && isActiveRsvp(mine.state))
    return (
      <form action={acts.cancel} className="grid gap-4">
        <input type="hidden" name="eventId" value={event.id} />
        <input type="hidden" name="slug" value={event.slug} />
        {mine.state === 'going' ? (
          <Notice tone="success" title={seatSavedText(mine.mode)}>
            <PartySeats plusOnes={mine.plusOnes} />
          </Notice>
        ) : mine.state === 'to-approve' ? (
          <AwaitingApprovalNotice />
        ) : mine.state === 'offered' || waitsForFreeSeats(event) ? (
          <Notice title={t('A seat opened up for you.')}>{t('Open your RSVP to accept it.')}</Notice>
        ) : (
          <Notice title={t('You’re #{place} on the waitlist.', { place: mine.place ?? 1 })}>
            {t('If a seat opens up for you, we’ll email you.')}
          </Notice>
        )}
        {link ? (
          <ButtonLink href={link} variant="secondary" plain wide>
            {t('View or change my RSVP')}
          </ButtonLink>
        ) : null}
        <ShareEventPrompt event={event} state={mine.state} />
        {event.series?.regular ? (
          <p className="text-fine text-muted">
            {t('You’re counted in for every event of this series.')}{' '}
            <TextLink href={`${paths.settings()}#series`}>{t('Change that')}</TextLink>
          </p>
        ) : null}
        <CancelRsvpButton event={event} state={mine.state} roles={roles} />
      </form>
    )
  return (
    <form key={JSON.stringify(draft?.values)} action={acts.rsvp} data-keeps-all-input className="grid gap-4">
      <FormErrors failure={draft?.failure} scope="rsvp" />
      <TimeZoneField />
      <input type="hidden" name="eventId" value={event.id} />
      <input type="hidden" name="slug" value={event.slug} />
      {mine && isEndedByOrganizer(mine.state) ? <RsvpRejectedNotice state={mine.state} /> : null}
      <p>{tRich('You’re signed in as {name}. One click does it.', { name: <strong dir="auto">{name}</strong> })}</p>
      <ExtraRsvpFields event={event} draft={draft} />
      <ShowNameFields choice={nameChoice} draft={draft} />
      {subscribed ? null : (
        <Checkbox
          scope="rsvp"
          name="subscribe"
          defaultChecked={Boolean(draft?.values.subscribe)}
          label={t('Invite me to future events too')}
        />
      )}
      {event.series && !event.series.regular ? (
        <Checkbox
          scope="rsvp"
          name="series"
          defaultChecked={Boolean(draft?.values.series)}
          value={event.series.id}
          label={t('Count me in by default')}
          hint={t('We’ll save you a seat at every event of this series.')}
        />
      ) : null}
      <SubmitButton wide>{rsvpButtonLabel(event)}</SubmitButton>
      {board?.stage === 'closed' ? null : (
        <p className="text-fine text-muted">{t('Got a topic? Add it on the board.')}</p>
      )}
    </form>
  )
}

type UndoCancelFormProps = { event: EventPageView; undo: UndoView; act: MemberRsvpActions['undo'] }

/** Lets a member who canceled restore their RSVP, instead of making a new one at the end of the waitlist. */
function UndoCancelForm({ event, undo, act }: UndoCancelFormProps): ReactNode {
  const { text, button } = undoCancelPromptTexts(undo)
  return (
    <form action={act} className="grid gap-4">
      <input type="hidden" name="eventId" value={event.id} />
      <input type="hidden" name="slug" value={event.slug} />
      <p>{text}</p>
      <SubmitButton wide>{button}</SubmitButton>
    </form>
  )
}

type ModeratorRsvpProps = {
  event: EventPageView
  acts: MemberRsvpActions
  full: boolean
  nameChoice: NameChoice | null
  draft: Draft | null
}

/** A moderator's optional RSVP button. Hidden if the event is full, since moderators need no seat. */
function ModeratorRsvp({ event, acts, full, nameChoice, draft }: ModeratorRsvpProps): ReactNode {
  return (
    <div className="grid gap-4">
      <p>{t('You run the board, so you don’t need a seat.')}</p>
      {full ? null : (
        <form action={acts.rsvp} data-keeps-all-input className="grid gap-5">
          <input type="hidden" name="eventId" value={event.id} />
          <input type="hidden" name="slug" value={event.slug} />
          {event.pools ? <InPersonOrOnlineField pools={event.pools} scope="rsvp" chosen={null} /> : null}
          <ShowNameFields choice={nameChoice} draft={draft} />
          <SubmitButton variant="secondary" wide>
            {t('Save a seat, too')}
          </SubmitButton>
        </form>
      )}
    </div>
  )
}

function RsvpsClosed({ event, board, over }: { event: EventPageView; board: BoardState; over: boolean }): ReactNode {
  if (event.status === 'cancelled')
    return (
      <div className="grid justify-items-start gap-4">
        <p>{t('This event won’t take place.')}</p>
        <UpcomingEventsLink />
      </div>
    )
  if (event.status === 'draft') return <p>{t('Only organizers can see this page. Publish it so people can RSVP.')}</p>
  if (!over)
    return (
      <div className="grid justify-items-start gap-4">
        <p>{t('The deadline has passed. Maybe you can make it next time.')}</p>
        <UpcomingEventsLink />
      </div>
    )
  return (
    <div className="grid justify-items-start gap-4">
      {event.notesAreComing && !hasNotesOnBoard(event, board) ? <p>{t('Notes aren’t up yet.')}</p> : null}
      <UpcomingEventsLink />
    </div>
  )
}

function UpcomingEventsLink(): ReactNode {
  return (
    <ButtonLink href={paths.events()} variant="secondary">
      {t('See upcoming events')}
    </ButtonLink>
  )
}
