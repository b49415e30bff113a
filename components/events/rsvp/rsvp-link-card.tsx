import type { ReactNode } from 'react'
import { BoardLink, type BoardState, hasNotesOnBoard } from '#components/events/board-link.tsx'
import { JoinNow } from '#components/events/join-now.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { cx } from '#components/ui/cx.ts'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { QrCode } from '#components/ui/qr-code.tsx'
import { StickyButtons } from '#components/ui/sticky-buttons.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { UserText } from '#components/ui/user-text.tsx'
import type { MovableVotes } from '#domains/board/queries-movable-votes'
import type { SentTopicView } from '#domains/board/queries-sent-topic'
import type { JoinOption } from '#domains/events/meeting-links/api'
import type { RsvpLinkView } from '#domains/events/pages/queries'
import { outcomeMessages, type RsvpOutcome } from '#domains/events/rsvp/view-outcome'
import { undoCancelPromptTexts } from '#domains/events/rsvp/view-undo-cancellation'
import { isActiveRsvp } from '#domains/events/rules-guest-state'
import {
  othersWaitForMySeat,
  seatsOpenedUpText,
  unansweredOfferText,
  waitsForFreeSeats,
} from '#domains/events/seats-and-waitlist/view'
import type { EventPageView } from '#domains/events/view'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { AwaitingApprovalNotice, RsvpRejectedNotice } from './approval-notices.tsx'
import { CancelRsvpButton } from './cancel-rsvp-button.tsx'
import { ConfirmRsvpPage } from './confirm-rsvp.tsx'
import { Deadline } from './deadline.tsx'
import { InPersonOrOnlineSwitch } from './in-person-or-online-switch.tsx'
import { JoinOnlineInstead } from './join-online-instead.tsx'
import { PartySeats } from './party-seats.tsx'
import { PlusOnesField } from './plus-ones-field.tsx'
import { QuestionFields } from './question-fields.tsx'
import { NameAndTopicFields, RsvpActionForm, SignInToEdit } from './rsvp-link-fields.tsx'
import { LinkToMessages } from './rsvp-page-messages.tsx'
import { seatSavedText } from './seat-saved-text.ts'
import { SentTopicNote } from './sent-topic-note.tsx'
import { ShareEventPrompt } from './share-event-prompt.tsx'
import { ShowNameFields } from './show-name-fields.tsx'
import { StillComingPrompt } from './still-coming.tsx'
import { UnpostedTopics } from './unposted-topic.tsx'

/** `address` is the content of the QR code, which is `folded` until the community uses check-in. */
type Ticket = { address: string; folded: boolean }

export type RsvpLinkCardProps = {
  token: string
  link: RsvpLinkView
  draft: Draft | null
  /** The state of the event's board, which says whether it still accepts topics. */
  board: BoardState
  movableVotes?: MovableVotes | null
  checkedNameWithCode?: boolean
  /** The action that the guest just completed, or null. */
  done: RsvpOutcome | null
  /** The topic that this browser has just sent. */
  sentTopic?: SentTopicView | null
  changing: boolean
  signedInAs: string | null
  /** Whether the site is for members only. */
  membersOnly: boolean
  /** Whether the viewer has no session on such a site. */
  isOutsider: boolean
  /** The time zone in a member’s settings. */
  readerZone: string | null
  past: boolean
  /** Whether the event is about to start, or running. */
  soon: boolean
  /** How a guest with a seat joins the meeting. Null until the meeting opens. */
  join: JoinOption | null
  /** The offer of future events, after a seat was saved. */
  futureEvents: ReactNode
  /** The guest's check-in QR code, if they have an in-person seat. */
  ticket: Ticket | null
  /** How many of the organizers' messages follow the card. */
  messageCount: number
}

/** The page of an RSVP link: confirm, change, cancel or undo. Plain forms, which work without JavaScript. */
export function RsvpLinkCard(props: RsvpLinkCardProps): ReactNode {
  return (
    <Card as="section" tone="act" className="flex flex-col gap-4">
      <FormErrors failure={props.draft?.failure} />
      {props.past ? null : <EmailOutageNotice />}
      <CardBody {...props} />
    </Card>
  )
}

function CardBody(props: RsvpLinkCardProps): ReactNode {
  const { link } = props

  if (props.past) return <EventIsOver {...props} />
  if (link.event.status === 'cancelled') return <EventIsCanceled event={link.event} />
  if (link.state === 'unconfirmed') return <ConfirmRsvpPage {...props} />
  if (!isActiveRsvp(link.state)) return <UndoCancelForm {...props} />
  if (props.changing && link.mayActForGuest) return <NameAndTopicForm {...props} />

  return <ManageRsvp {...props} />
}

function EventIsOver(props: RsvpLinkCardProps): ReactNode {
  return (
    <>
      <p>{t('This event is over.')}</p>
      <LinkAfterEvent {...props} />
    </>
  )
}

function LinkAfterEvent({ link: { event, boardPath }, board }: RsvpLinkCardProps): ReactNode {
  if (event.hasNotes) return <ButtonLink href={paths.notes(event.slug)}>{t('Read the notes')}</ButtonLink>
  if (hasNotesOnBoard(event, board)) return <BoardLink slug={event.slug} board={board} path={boardPath} />

  return <ButtonLink href={paths.event(event.slug)}>{t('Event details')}</ButtonLink>
}

function EventIsCanceled({ event }: { event: EventPageView }): ReactNode {
  return (
    <>
      <Notice tone="warning" title={t('This event is canceled.')}>
        {event.cancelReason ? <UserText text={event.cancelReason} /> : null}
      </Notice>
      <ButtonLink href={paths.events()}>{t('See upcoming events')}</ButtonLink>
    </>
  )
}

function NameAndTopicForm({ token, link, draft, board }: RsvpLinkCardProps): ReactNode {
  return (
    <RsvpActionForm token={token} action="change">
      <NameAndTopicFields link={link} draft={draft} board={board} topicLabel={t('Another topic')} />
      <SubmitButton wide>{t('Save')}</SubmitButton>
      <TextLink href={paths.rsvp(token)}>{t('Cancel')}</TextLink>
    </RsvpActionForm>
  )
}

/** For a guest who has a seat or may still get one: where they stand, and what they can do. */
function ManageRsvp(props: RsvpLinkCardProps): ReactNode {
  const { token, link, done, join, ticket } = props
  const { event } = link
  const sentTopic = link.unpostedTopics.includes(props.sentTopic?.title ?? '') ? null : props.sentTopic
  const otherHeldTopics = [...new Set(link.heldTopics)].filter((title) => title !== sentTopic?.title)
  const hasUnpostedTopics = link.unpostedTopics.length > 0
  const hasOffer = Boolean(event.mine?.offeredUntil) || waitsForFreeSeats(event)

  // Don't ask "Still coming?" right after the guest confirmed or changed something, or shortly before the start.
  const asksStillComing = link.asksStillComing && done === null && !props.soon

  // A waitlisted guest who is offered a seat can decline it with the cancel button, as the offer's email promises. A
  // seated guest who is offered a switch between in person and online needs no such button: they can keep their seat.
  const mayDeclineOffer = link.state === 'offered'
  const cancelForm = (
    <RsvpActionForm token={token} action="cancel">
      <CancelRsvpButton event={event} state={link.state} roles={link.roles} />
    </RsvpActionForm>
  )

  // Emails link here to change or cancel. After a press on this page, the ticket and future events matter more.
  const comesFromLink = done === null || done === 'unknown'
  const cancel = comesFromLink ? <StickyButtons>{cancelForm}</StickyButtons> : cancelForm
  const changeOrCancel = (
    <>
      <ChangeMyRsvp {...props} />
      {asksStillComing || mayDeclineOffer ? null : cancel}
    </>
  )

  // Without a seat in the room, the call matters more than the board.
  const callIsMain = link.mayJoinOnline && link.state === 'waitlisted' && !hasOffer
  const joinOnline = link.mayJoinOnline ? (
    <JoinOnlineInstead token={token} event={event} isMainButton={callIsMain} />
  ) : null

  const hasMainButton = asksStillComing || hasOffer || callIsMain

  return (
    <>
      <div className={cx('contents', callIsMain && 'second-choice')}>
        <JoinNow event={event} option={join} boardPath={link.boardPath} isOutsider={props.isOutsider} />
      </div>
      {join ? joinOnline : null}
      {hasOffer ? <SeatOffer token={token} event={event} readerZone={props.readerZone} /> : null}
      {mayDeclineOffer ? cancelForm : null}
      {asksStillComing ? (
        <StillComingPrompt token={token} roles={link.roles} othersWait={othersWaitForMySeat(event)} />
      ) : (
        <GuestStateNotice link={link} done={done} />
      )}
      <LinkToMessages count={props.messageCount} />
      {sentTopic ? <SentTopicNote {...sentTopic} awaitsApproval={link.state === 'to-approve'} /> : null}
      {otherHeldTopics.map((title) => (
        <p key={title ?? ''} className="wrap-anywhere">
          {heldTopicText(title)}
        </p>
      ))}
      <UnpostedTopics {...props} variant={join || hasMainButton ? 'secondary' : 'primary'} />
      {link.state === 'to-approve' || join ? null : (
        <BoardLink
          slug={event.slug}
          board={props.board}
          path={link.boardPath}
          hasTopicField={hasUnpostedTopics}
          wide
          {...((hasMainButton || hasUnpostedTopics) && { variant: 'secondary' })}
        />
      )}
      {join ? null : joinOnline}
      {comesFromLink ? changeOrCancel : null}
      {ticket ? <CheckInQrCode {...ticket} /> : null}
      <ShareEventPrompt event={event} state={link.state} />
      {props.futureEvents}
      {comesFromLink ? null : changeOrCancel}
    </>
  )
}

/** Says where the guest stands, and what came of their last action. An offered seat has its own notice. */
function GuestStateNotice({ link, done }: Pick<RsvpLinkCardProps, 'link' | 'done'>): ReactNode {
  if (link.state === 'offered' || (link.state === 'waitlisted' && waitsForFreeSeats(link.event))) return null
  if (link.state === 'to-approve') return <AwaitingApprovalNotice />

  const messages = done === null ? null : outcomeMessages[done]
  if (link.state === 'going')
    return (
      <Notice
        tone="success"
        title={done === 'undo' ? t('You have your seat back.') : seatSavedText(link.event.mine?.mode ?? null)}
      >
        <PartySeats plusOnes={link.event.mine?.plusOnes ?? 0} />
        {messages?.withSeat?.(link.roles)}
      </Notice>
    )

  return (
    <Notice title={t('You’re #{place} on the waitlist.', { place: link.place ?? 1 })}>
      {messages?.onWaitlist ? `${messages.onWaitlist()} ` : null}
      {t('If a seat opens up for you, we’ll email you.')}
    </Notice>
  )
}

/** The forms that change an RSVP. They are collapsed, unless they have an error or a new value to show. */
function ChangeMyRsvp(props: RsvpLinkCardProps): ReactNode {
  const { token, link, draft, done } = props
  const isOpen = draft !== null || done === 'save' || done === 'switch' || done === 'plus-one'

  return (
    <details className="fold" open={isOpen}>
      <summary>{t('Change my RSVP')}</summary>
      <div className="mt-3 grid gap-5">
        {link.mayJoinOnline ? null : <InPersonOrOnlineSwitch token={token} event={link.event} />}
        <RsvpDetailsForm {...props} />
        {link.mayActForGuest ? (
          <ButtonLink href={`${paths.rsvp(token)}?change=1`} variant="secondary" wide>
            {t('Change name or add a topic')}
          </ButtonLink>
        ) : (
          <SignInToEdit link={link} />
        )}
      </div>
    </details>
  )
}

function heldTopicText(title: string | null): ReactNode {
  if (title === null) return t('What you proposed is saved, but isn’t on the board yet.')

  return tRich('{topic} goes on the board once you’re approved.', { topic: <q dir={directionOf(title)}>{title}</q> })
}

type SeatOfferProps = { token: string; event: EventPageView; readerZone: string | null }

/** The form to accept a seat that is free, or held for a waitlisted guest until a deadline. */
function SeatOffer({ token, event: { mine, startsAt, timeZone }, readerZone }: SeatOfferProps): ReactNode {
  if (!mine) return null

  const { offeredUntil, plusOnes, wanted } = mine
  return (
    <RsvpActionForm token={token} action="accept">
      <Notice title={seatsOpenedUpText(1 + plusOnes, wanted)}>
        {offeredUntil ? (
          <>
            {tRich('Accept by {deadline}.', {
              deadline: <Deadline until={offeredUntil} timeZone={timeZone} readerZone={readerZone} />,
            })}{' '}
            {unansweredOfferText(new Date(startsAt), {
              offeredUntil: new Date(offeredUntil),
              isSwitch: Boolean(wanted),
            })}
          </>
        ) : null}
      </Notice>
      <SubmitButton wide>{plusOnes === 0 ? t('Accept the seat') : t('Accept the seats')}</SubmitButton>
    </RsvpActionForm>
  )
}

/** All editable RSVP details in one form, so that saving one doesn't discard changes to another. */
function RsvpDetailsForm({ token, link, draft }: RsvpLinkCardProps): ReactNode {
  const { plusOnes, questions, mine } = link.event
  const currentPlusOnes = mine?.plusOnes ?? 0
  // Allow the plus-ones that the guest already has, even if the organizer has lowered the limit.
  const most = Math.max(plusOnes, currentPlusOnes)
  if (most === 0 && questions.length === 0 && !link.nameChoice) return null

  return (
    <RsvpActionForm token={token} action="save">
      <PlusOnesField
        most={most}
        chosen={draft?.values.plusOnes ?? currentPlusOnes}
        errors={draft?.failure?.fields?.plusOnes}
      />
      <QuestionFields
        questions={questions}
        answers={mine?.answers}
        earlierAnswers={link.earlierAnswers}
        draft={draft}
      />
      <ShowNameFields choice={link.nameChoice} draft={draft} />
      <SubmitButton variant="secondary" wide>
        {t('Save')}
      </SubmitButton>
    </RsvpActionForm>
  )
}

function UndoCancelForm({ token, link: { undo, state }, done }: RsvpLinkCardProps): ReactNode {
  if (undo === null)
    return (
      <>
        <RsvpRejectedNotice state={state} />
        <ButtonLink href={paths.events()}>{t('See upcoming events')}</ButtonLink>
      </>
    )

  const { title, text, button } = undoCancelPromptTexts(undo)
  return (
    <RsvpActionForm token={token} action="undo">
      {done === 'stop-moderating' ? <Notice tone="success" title={t('You gave the role back.')} /> : null}
      <Notice title={`${title}.`}>{text}</Notice>
      <SubmitButton wide>{button}</SubmitButton>
    </RsvpActionForm>
  )
}

/** The QR code that a host scans at the door with any phone camera. */
function CheckInQrCode({ address, folded }: Ticket): ReactNode {
  const code = <QrCode text={address} label={t('QR code for check-in')} className="mx-auto w-44 rounded-field" />
  if (folded)
    return (
      <details className="fold">
        <summary>{t('Show my ticket')}</summary>
        {code}
      </details>
    )

  return (
    <section
      id="ticket"
      aria-labelledby="door-code"
      className="ticket-stub grid justify-items-center gap-2 text-center"
    >
      <h2 id="door-code" className="font-semibold">
        {t('Show this at the door')}
      </h2>
      {code}
    </section>
  )
}
