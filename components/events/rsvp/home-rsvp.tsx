import type { ReactNode } from 'react'
import { dayOf, homeForm } from '#components/events/home-actions.tsx'
import { RsvpForm } from '#components/events/rsvp/rsvp-form.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { isExpected, type RsvpState } from '#lib/events/guests/rules'
import { isFull } from '#lib/events/seats/view'
import type { EventPageView } from '#lib/events/view'
import { paths } from '#lib/paths'

/** The RSVP on the home page: a form for visitors, whose answer is shown on the event’s page; a link for members and guests. */
export function HomeRsvp({
  event,
  state,
  signedIn,
}: {
  event: EventPageView
  /** That of the viewer’s RSVP. */
  state: RsvpState | undefined
  signedIn: boolean
}): ReactNode {
  const full = isFull(event)
  const late = event.rsvpsClosed && !event.moderates
  const answered = isExpected(state)
  return (
    <Card as="section" id={homeForm} aria-labelledby="home-rsvp" className="scroll-mt-6">
      <h3 id="home-rsvp" className="mb-5 text-title">
        {answered
          ? state === 'to-approve'
            ? 'Waiting for approval'
            : 'You’re on the list'
          : event.moderates
            ? 'You moderate this event'
            : late
              ? 'RSVPs are closed'
              : full
                ? `Join the waitlist for ${dayOf(event)}`
                : `Save a seat for ${dayOf(event)}`}
      </h3>
      {signedIn || answered || late ? (
        <ButtonLink href={`${paths.event(event.slug)}#rsvp`} wide>
          {answered
            ? 'View my RSVP'
            : event.moderates || late
              ? 'Event details'
              : full
                ? 'Join the waitlist'
                : 'Save my seat'}
        </ButtonLink>
      ) : (
        <RsvpForm event={event} draft={null} />
      )}
    </Card>
  )
}
