import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { cx } from '#components/ui/cx.ts'
import type { EventWithCover } from '#domains/events/pictures/view'
import type { EventStatus } from '#domains/events/rules-status'
import { EventCover } from './event-cover.tsx'

type Props = { event: EventWithCover; status: EventStatus; children: ReactNode }

/** A list item with an event's cover beside a few lines. */
export function SmallEventCard({ event, status, children }: Props): ReactNode {
  return (
    <Card as="li" className="card-linked later-event">
      <EventCover
        event={event}
        shape="square"
        simple
        decorative
        lazy
        className={cx(status === 'cancelled' && 'grayscale')}
      />
      <div className="grid gap-1">{children}</div>
    </Card>
  )
}
