import type { ReactNode } from 'react'
import { BoardLink, type BoardState } from '#components/events/board-link.tsx'
import { Seats } from '#components/events/seats.tsx'
import { UploadedPicture } from '#components/events/uploaded-picture.tsx'
import { When } from '#components/events/when.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { Facts } from '#components/ui/facts.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { isExpected, type RsvpState } from '#lib/events/guests/rules'
import { whereLabel } from '#lib/events/venue/view'
import type { EventPageView } from '#lib/events/view'
import { openingOf } from '#lib/markdown/plain'
import { paths } from '#lib/paths'

export function NextMeeting({
  event,
  state,
  readerZone,
  board,
}: {
  event: EventPageView
  /** That of the viewer’s RSVP. */
  state: RsvpState | undefined
  readerZone: string | null
  /** Leave it out if the page already links to the board. */
  board: BoardState | undefined
}): ReactNode {
  const answered = isExpected(state)
  return (
    <Card as="article" size="roomy">
      {event.cover ? <UploadedPicture picture={event.cover} tallest={20} lazy className="mb-6" /> : null}
      <h3 dir="auto" className="mb-5 text-title wrap-anywhere">
        <TextLink href={paths.event(event.slug)}>{event.title}</TextLink>
      </h3>
      <Facts
        items={[
          { label: 'When', value: <When event={event} readerZone={readerZone} /> },
          {
            label: 'Where',
            value: <span dir="auto">{whereLabel(event, false, { state, access: null })}</span>,
          },
          { label: 'Seats', value: <Seats event={event} /> },
        ]}
      />
      {event.summary ? (
        <p dir="auto" className="mt-6 max-w-[38rem] whitespace-pre-line wrap-anywhere text-muted">
          {openingOf(event.summaryTree, 320)}
        </p>
      ) : null}
      <p className="mt-6 flex flex-wrap gap-3">
        <ButtonLink href={`${paths.event(event.slug)}#rsvp`} variant="secondary">
          {answered ? 'View my RSVP' : 'Event details'}
        </ButtonLink>
        {board === undefined ? null : <BoardLink slug={event.slug} board={board} variant="secondary" />}
      </p>
    </Card>
  )
}
