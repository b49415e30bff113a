import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { formatMonthAndDay } from '#lib/date-format'
import { isActiveRsvp, type RsvpState } from '#lib/events/guests/rules'
import { isFull } from '#lib/events/seats/view'
import type { EventPageView, EventView } from '#lib/events/view'
import { paths } from '#lib/paths'

export const homeRsvpFormId = 'save-a-seat'

/** Formats an event's date as "January 14", for buttons and headings. */
export const shortEventDay = ({ startsAt, timeZone }: EventView) => formatMonthAndDay(new Date(startsAt), timeZone)
const rsvpFormUrl = ({ slug }: EventView) => `${paths.event(slug)}#rsvp`

type Props = {
  next: EventPageView
  state: RsvpState | undefined
  later: readonly EventView[]
  /** Whether this page has the RSVP form. */
  form: boolean
}

export function NextEventButtons({ next, state, later, form }: Props): ReactNode {
  const free = later.find((event) => !isFull(event))
  if (isActiveRsvp(state)) return <ButtonLink href={rsvpFormUrl(next)}>View my RSVP</ButtonLink>
  if (next.moderates || next.rsvpsClosed) return <ButtonLink href={rsvpFormUrl(next)}>Event details</ButtonLink>
  const linkProps = form ? { href: `#${homeRsvpFormId}`, plain: true } : { href: rsvpFormUrl(next) }
  if (!isFull(next)) return <ButtonLink {...linkProps}>{next.approves ? 'Ask for a seat' : 'Save a seat'}</ButtonLink>
  return (
    <>
      {free ? <ButtonLink href={rsvpFormUrl(free)}>Save a seat for {shortEventDay(free)}</ButtonLink> : null}
      <ButtonLink {...linkProps} variant={free ? 'secondary' : 'primary'}>
        Join the waitlist for {shortEventDay(next)}
      </ButtonLink>
    </>
  )
}
