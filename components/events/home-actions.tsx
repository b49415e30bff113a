import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { formatShortDay } from '#lib/date-format'
import { isExpected, type RsvpState } from '#lib/events/guests/rules'
import { isFull } from '#lib/events/seats/view'
import type { EventPageView, EventView } from '#lib/events/view'
import { paths } from '#lib/paths'

export const homeForm = 'save-a-seat'

/** "January 14", for buttons and headings. */
export const dayOf = ({ startsAt, timeZone }: EventView) => formatShortDay(new Date(startsAt), timeZone)
const toForm = ({ slug }: EventView) => `${paths.event(slug)}#rsvp`

/** The main buttons on the home page, depending on the visitor’s RSVP and the free seats. */
export function HomeActions({
  next,
  state,
  later,
  signedIn,
}: {
  next: EventPageView | null
  /** That of the viewer’s RSVP. */
  state: RsvpState | undefined
  later: readonly EventView[]
  signedIn: boolean
}): ReactNode {
  const free = later.find((event) => !isFull(event))
  if (!next)
    return free ? (
      <ButtonLink href={toForm(free)}>Save a seat for {dayOf(free)}</ButtonLink>
    ) : (
      <ButtonLink href={paths.events()}>See upcoming events</ButtonLink>
    )
  if (isExpected(state)) return <ButtonLink href={toForm(next)}>View my RSVP</ButtonLink>
  if (next.moderates || next.rsvpsClosed) return <ButtonLink href={toForm(next)}>Event details</ButtonLink>
  // Visitors use the form on this page; members RSVP on the event’s page.
  const form = signedIn ? { href: toForm(next) } : { href: `#${homeForm}`, plain: true }
  if (!isFull(next)) return <ButtonLink {...form}>Save a seat for {dayOf(next)}</ButtonLink>
  return (
    <>
      {free ? <ButtonLink href={toForm(free)}>Save a seat for {dayOf(free)}</ButtonLink> : null}
      <ButtonLink {...form} variant={free ? 'secondary' : 'primary'}>
        Join the waitlist for {dayOf(next)}
      </ButtonLink>
    </>
  )
}
