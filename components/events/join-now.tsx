import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { buttonClass } from '#components/ui/button-class.ts'
import { tRich } from '#components/ui/t-rich.ts'
import { UserText } from '#components/ui/user-text.tsx'
import type { JoinOption } from '#domains/events/meeting-links/api'
import { joinLabelOf } from '#domains/events/meeting-links/view'
import { isFull } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { StartsIn } from './countdown.tsx'
import { EmailMyLinkButton } from './email-my-link-button.tsx'
import { JoinCallForm, JoinCallLink } from './join-call.tsx'
import { OpenBoardLine } from './open-board-line.tsx'
import { RefreshAtStartAndEnd } from './refresh-at-start-and-end.tsx'
import { WayToJoinOnline } from './way-to-join-online.tsx'

type Props = {
  event: EventPageView
  option: JoinOption | null
  /** A link to the board that names the viewer's seat, if the page has one. */
  boardPath?: string
  /** Whether the viewer has no session on a site for members only. */
  isOutsider?: boolean
}

/**
 * Shows “Starts in 5 minutes” and the Join button. Before the meeting opens, `option` is null and nothing is shown. The
 * page refreshes when it opens, and when it is over.
 */
export function JoinNow({ event, option, boardPath = paths.board(event.slug), isOutsider = false }: Props): ReactNode {
  const startsAt = new Date(event.startsAt)
  if (!option) return <RefreshAtStartAndEnd event={event} isOutsider={isOutsider} />
  return (
    <div className="grid w-full gap-2">
      <RefreshAtStartAndEnd event={event} isOutsider={isOutsider} />
      <p className="heading text-lead">
        <StartsIn ms={Math.max(0, +startsAt - Date.now())} />
      </p>
      <JoinButton event={event} option={option} boardPath={boardPath} isOutsider={isOutsider} />
    </div>
  )
}

function JoinButton({ event, option, boardPath, isOutsider }: Required<Props> & { option: JoinOption }): ReactNode {
  const { id, slug } = event
  if (option.kind === 'get-link') return <GetCallLink event={event} />
  if (option.kind === 'board')
    return (
      <>
        <ButtonLink href={boardPath} plain wide>
          {t('Join the board')}
        </ButtonLink>
        {option.onlineInstead ? (
          <WayToJoinOnline slug={slug} way={option.onlineInstead} isOutsider={isOutsider} />
        ) : null}
        {option.whyNoCall ? <p className="text-fine text-muted">{option.whyNoCall}</p> : null}
      </>
    )
  if (option.kind === 'email-link')
    return (
      <>
        <EmailMyLinkButton slug={slug} email={option.email} isOutsider={isOutsider} variant="primary" />
        {isOutsider ? null : <OpenBoardLine event={event} />}
      </>
    )

  const label = joinLabelOf(event.mode, Boolean(event.pools))
  return (
    <>
      {option.kind === 'call' ? (
        <JoinCallLink url={option.url} slug={slug} className={buttonClass({ wide: true })} label={label} />
      ) : (
        <JoinCallForm token={option.token} event={{ id, slug }} joiner={option} label={label} isOutsider={isOutsider} />
      )}
      {option.kind === 'personal-link' && option.details ? <UserText text={option.details} /> : null}
      <p className="text-fine text-muted">
        {tRich('The call opens in a new tab, and <link>the board</link> in this one.', {
          link: <a href={boardPath} className="text-link" />,
        })}
      </p>
    </>
  )
}

/** Leads someone without the call to the RSVP card. At a hybrid event they may be in the room, and need only the board. */
function GetCallLink({ event }: { event: EventPageView }): ReactNode {
  return (
    <>
      <ButtonLink href={paths.rsvpForm(event.slug)} plain wide>
        {t('Get the link to the call')}
      </ButtonLink>
      <p className="text-fine text-muted">{howToGetCallLink(event)}</p>
      <OpenBoardLine event={event} />
    </>
  )
}

function howToGetCallLink(event: EventPageView): string {
  if (event.rsvpsClosed) return t('RSVPs are closed. If you have a seat, we can email you your link again.')
  if (event.approves && event.pools) return t('Ask for an online seat. You’ll get the link once an organizer approves.')
  if (event.approves) return t('Ask for a seat. You’ll get the link once an organizer approves.')
  if (isFull(event.pools?.online ?? event))
    return t('The call is full. If you have a seat, we can email you your link again.')
  if (event.pools) return t('Save an online seat, and you can join right away.')
  return t('Save a seat, and you can join right away.')
}
