import type { ReactNode } from 'react'
import { CoverThumbnail } from '#components/events/uploaded-picture.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { formatDayAhead } from '#lib/date-format'
import { seatsNote } from '#lib/events/seats/view'
import type { EventView } from '#lib/events/view'
import { paths } from '#lib/paths'

/** The events after the next one, with their free seats. */
export function LaterEvents({ events }: { events: readonly EventView[] }): ReactNode {
  if (events.length === 0) return null
  const now = new Date()
  return (
    <Card as="section" size="roomy" aria-labelledby="later-events">
      <h3 id="later-events" className="text-lead">
        Later events
      </h3>
      <ul className="mt-2">
        {events.map((event) => (
          <li key={event.id} className="flex gap-4 border-line border-b py-4 last:border-0 last:pb-0">
            <div className="min-w-0 flex-1">
              <p className="fact text-muted">{formatDayAhead(new Date(event.startsAt), event.timeZone, now)}</p>
              <p dir="auto" className="wrap-anywhere">
                <TextLink href={paths.event(event.slug)}>{event.title}</TextLink>
              </p>
              <p className="text-muted">{seatsNote(event)}</p>
            </div>
            <CoverThumbnail cover={event.cover} />
          </li>
        ))}
      </ul>
    </Card>
  )
}
