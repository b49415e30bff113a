import type { ReactNode } from 'react'
import { BoardLink, type BoardState } from '#components/events/board-link.tsx'
import { EmailMyLinkButton } from '#components/events/email-my-link-button.tsx'
import { OpenBoardLine } from '#components/events/open-board-line.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { InvitationView } from '#domains/events/invitations/view'
import type { JoinOption } from '#domains/events/meeting-links/api'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { InvitationAnswerForms } from './invitation-answer-forms.tsx'
import { InvitationTopic, type InvitationTopicView } from './invitation-topic.tsx'
import { InvitedRsvpStatus, NotYouButton } from './invited-rsvp-status.tsx'
import { RepeatLostSeatForm } from './seat-form-id.tsx'
import { ShareEventPrompt } from './share-event-prompt.tsx'

/** Says whom an invitation is for, and shows its RSVP form or status. Works without JavaScript. */
export function InvitationCard({
  token,
  invitation,
  board,
  join,
  isLive,
  isGuestsBrowser,
  needsOwnLink,
  isOutsider,
  draft,
  topic,
  futureEvents,
}: {
  token: string
  invitation: InvitationView
  board: BoardState
  /** Describes the Join button that the page shows above this card, so that the card doesn't repeat that button. */
  join: JoinOption | null
  /** Whether people are meeting now: by the clock, or on the board. */
  isLive: boolean
  /** Whether this browser is the guest's, by its session or by the cookie of their RSVP. */
  isGuestsBrowser: boolean
  /** Whether the seat exists, but this browser doesn't have it. */
  needsOwnLink: boolean
  /** Whether the viewer has no session on a site for members only. Only the forms with the token work for them. */
  isOutsider: boolean
  draft: Draft | null
  topic: InvitationTopicView
  /** The offer of future events, after a seat was saved. */
  futureEvents: ReactNode
}): ReactNode {
  const { event, forwarded, name, email, state, closed } = invitation
  const hasBoardButton = !closed && state === 'going' && !join && !needsOwnLink
  const boardLine = isLive && !join && !hasBoardButton && !isOutsider ? <OpenBoardLine event={event} /> : null
  const topicPart = <InvitationTopic token={token} topic={topic} awaitsApproval={state === 'to-approve'} />

  if (closed)
    return (
      <Card as="section" className="grid gap-5">
        <Notice tone="warning" title={closed} />
        {topicPart}
        {boardLine}
        <ButtonLink href={paths.events()}>{t('See upcoming events')}</ButtonLink>
      </Card>
    )
  const person = (
    <>
      <strong>
        <bdi>{name || email}</bdi>
      </strong>
      {name ? ` (${email})` : null}
    </>
  )
  return (
    <Card as="section" tone="act" className="grid gap-4">
      <div className="wrap-anywhere">
        {forwarded
          ? tRich('This invitation went to another address. You’re signed in as {person}.', { person })
          : tRich('This invitation is for {person}.', { person })}{' '}
        {forwarded ? null : state && !isOutsider ? (
          <NotYouButton slug={event.slug} />
        ) : (
          <TextLink href={paths.rsvpForm(event.slug)} className="whitespace-nowrap">
            {t('Not you?')}
          </TextLink>
        )}
      </div>
      <EmailOutageNotice />
      <FormErrors failure={draft?.failure} scope="rsvp" />
      {state ? (
        <>
          <InvitedRsvpStatus state={state} plusOnes={isGuestsBrowser ? invitation.plusOnes : 0} />
          <RepeatLostSeatForm eventId={event.id} action={paths.api.invitation(token)} hasSeat={isGuestsBrowser} />
          {topicPart}
          {hasBoardButton ? (
            <BoardLink
              slug={event.slug}
              board={board}
              hasTopicField={topic.asks}
              wide
              {...(topic.asks && { variant: 'secondary' })}
            />
          ) : null}
          <ShareEventPrompt event={event} state={state} />
          {futureEvents}
          {join?.kind === 'email-link' || (join?.kind === 'board' && join.onlineInstead) ? null : (
            <WayToMyRsvp
              slug={event.slug}
              email={email}
              variant={needsOwnLink ? 'primary' : 'quiet'}
              isOutsider={isOutsider}
            />
          )}
        </>
      ) : (
        <InvitationAnswerForms token={token} invitation={invitation} draft={draft} />
      )}
      {boardLine}
    </Card>
  )
}

type WayToMyRsvpProps = { slug: string; email: string; variant: 'primary' | 'quiet'; isOutsider: boolean }

function WayToMyRsvp({ slug, email, variant, isOutsider }: WayToMyRsvpProps): ReactNode {
  if (isOutsider)
    return (
      <ButtonLink href={paths.signIn(paths.event(slug))} variant={variant} plain wide>
        {t('Sign in to see your RSVP')}
      </ButtonLink>
    )

  return <EmailMyLinkButton slug={slug} email={email} variant={variant} isOutsider={false} />
}
