import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { seatsLeftLabelOrEmpty } from '#domains/events/seats-and-waitlist/view'
import type { EventView } from '#domains/events/view'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { formatDayWithYearIfFar, formatTime, withZoneName } from '#lib/time/date-format'
import { DraftOrCanceledBadge } from './draft-or-canceled-badge.tsx'
import { placeName } from './place-name.ts'
import { SmallEventCard } from './small-event-card.tsx'

export function LaterEvents({ events }: { events: readonly EventView[] }): ReactNode {
  const now = new Date()
  return (
    <ul className="grid gap-4 sm:grid-cols-2 lg:has-[>:nth-child(3)]:grid-cols-3">
      {events.map((event) => {
        const { id, slug, title, startsAt, timeZone, status } = event
        const at = new Date(startsAt)
        const seats = status === 'published' ? seatsLeftLabelOrEmpty(event) : ''
        return (
          <SmallEventCard key={id} event={event} status={status}>
            <p className="fact font-semibold">
              <time dateTime={startsAt}>{formatDayWithYearIfFar(at, timeZone, now)}</time>{' '}
              <DraftOrCanceledBadge status={status} />
            </p>
            <h3 dir={directionOf(title)} className="line-clamp-3 text-lead leading-tight wrap-anywhere">
              <TextLink href={paths.event(slug)} className="card-link static">
                {title}
              </TextLink>
            </h3>
            <p className="fact text-muted wrap-anywhere">
              {event.hasTime ? (
                <>
                  <TimeText write={(hourCycle) => withZoneName(formatTime(at, timeZone, hourCycle), event)} /> ·{' '}
                </>
              ) : null}
              <bdi>{placeName(event)}</bdi>
              {seats ? ` · ${seats.replaceAll(' ', '\u00a0')}` : null}
            </p>
          </SmallEventCard>
        )
      })}
    </ul>
  )
}
