import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import type { JoinOption } from '#domains/events/meeting-links/api'
import { isActiveRsvp, type RsvpState } from '#domains/events/rules-guest-state'
import { isFull } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView, EventView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { formatMonthAndDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { BoardLink, type BoardState } from './board-link.tsx'
import { JoinNow } from './join-now.tsx'

/** Formats an event's date as "January 14". */
const shortEventDay = ({ startsAt, timeZone }: EventView) => formatMonthAndDay(new Date(startsAt), timeZone)
const rsvpFormUrl = ({ slug }: EventView) => `${paths.event(slug)}#rsvp`

type Props = {
  next: EventPageView
  state: RsvpState | undefined
  later: readonly EventView[]
  board: BoardState
  join: JoinOption | null
}

export function NextEventButtons(props: Props): ReactNode {
  return (
    <>
      <JoinNow event={props.next} option={props.join} />
      {props.join ? null : <ButtonsBeforeMeeting {...props} />}
    </>
  )
}

function ButtonsBeforeMeeting({ next, state, later, board }: Props): ReactNode {
  if (board?.live) return <BoardLink slug={next.slug} board={board} />
  const free = later.find((event) => !isFull(event))
  if (isActiveRsvp(state)) return <ButtonLink href={rsvpFormUrl(next)}>{t('View my RSVP')}</ButtonLink>
  if (next.moderates || next.rsvpsClosed) return <ButtonLink href={rsvpFormUrl(next)}>{t('Event details')}</ButtonLink>
  if (!isFull(next))
    return <ButtonLink href={rsvpFormUrl(next)}>{next.approves ? t('Ask for a seat') : t('Save a seat')}</ButtonLink>
  return (
    <>
      {free ? (
        <ButtonLink href={rsvpFormUrl(free)}>{t('Save a seat for {day}', { day: shortEventDay(free) })}</ButtonLink>
      ) : null}
      <ButtonLink href={rsvpFormUrl(next)} variant={free ? 'secondary' : 'primary'}>
        {t('Join the waitlist for {day}', { day: shortEventDay(next) })}
      </ButtonLink>
    </>
  )
}
