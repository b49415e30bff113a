import type { ReactNode } from 'react'
import type { BoardState } from '#components/events/board-link.tsx'
import { homeRsvpFormId, shortEventDay } from '#components/events/next-event-buttons.tsx'
import { Card } from '#components/ui/card.tsx'
import { HeadCountCup } from '#components/ui/head-count-cup.tsx'
import { isFull, seatAvailabilityText, seatsTakenLabel } from '#lib/events/seats/view'
import type { EventPageView } from '#lib/events/view'
import { plainTextExcerpt } from '#lib/markdown/plain-text'
import { RsvpForm } from './rsvp-form.tsx'

/** The RSVP form on the home page, beside a drawing of the taken seats. Submitting leads to the event’s page. */
export function HomePageRsvpForm({ event, board }: { event: EventPageView; board: BoardState }): ReactNode {
  return (
    <Card
      as="section"
      size="roomy"
      tone="act"
      id={homeRsvpFormId}
      aria-labelledby="home-rsvp"
      className="mt-12 grid scroll-mt-6 items-center gap-x-14 gap-y-6 sm:mt-16 md:grid-cols-[minmax(0,1fr)_15rem]"
    >
      <div className="grid gap-4">
        <h2 id="home-rsvp" className="text-title">
          {isFull(event) ? 'Join the waitlist' : 'Save a seat'} for {shortEventDay(event)}
        </h2>
        {event.summary ? (
          <p dir="auto" className="whitespace-pre-line text-muted wrap-anywhere">
            {plainTextExcerpt(event.summaryTree, 320)}
          </p>
        ) : null}
        <RsvpForm event={event} board={board} draft={null} />
      </div>
      <figure className="mx-auto grid w-44 gap-3 md:w-full">
        <HeadCountCup
          total={event.capacity ?? Math.max(event.going, 7)}
          filled={event.going}
          label={seatsTakenLabel(event)}
        />
        <figcaption className="fact text-center text-balance text-muted">{seatAvailabilityText(event)}</figcaption>
      </figure>
    </Card>
  )
}
