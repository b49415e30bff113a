import type { ReactNode } from 'react'
import { CoverThumbnail } from '#components/events/uploaded-picture.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatDay, formatDayAhead, formatTime, shortZoneName } from '#lib/date-format'
import { seatsNote } from '#lib/events/seats/view'
import { type EventView, modeLabel } from '#lib/events/view'
import { paths } from '#lib/paths'

export function EventList({ events, past = false }: { events: readonly EventView[]; past?: boolean }): ReactNode {
  const now = new Date()
  const dayOf = (at: Date, zone: string) => (past ? formatDay(at, zone) : formatDayAhead(at, zone, now))
  return (
    <ul className="border-line border-t">
      {events.map((event) => (
        <li key={event.id} className="flex gap-4 border-line border-b py-5 sm:gap-8">
          <div className="grid min-w-0 flex-1 content-start gap-x-8 gap-y-1 md:grid-cols-[14rem_minmax(0,1fr)_auto]">
            <p className="fact pt-1 text-muted">
              <time dateTime={event.startsAt}>{dayOf(new Date(event.startsAt), event.timeZone)}</time>
              {event.hasTime ? (
                <span className="block">
                  <TimeText write={(hourCycle) => formatTime(new Date(event.startsAt), event.timeZone, hourCycle)} />{' '}
                  {shortZoneName(event.timeZone)}
                </span>
              ) : null}
            </p>
            <div className="min-w-0">
              <h3 dir="auto" className="text-lead wrap-anywhere">
                <TextLink href={paths.event(event.slug)}>{event.title}</TextLink>
              </h3>
              <p className="text-muted first-letter:uppercase">
                {[modeLabel(event.mode), past ? '' : seatsNote(event)].filter(Boolean).join(', ')}
              </p>
            </div>
            <p className="flex flex-wrap items-start gap-2 pt-1">
              {event.status === 'draft' ? <Badge>Draft</Badge> : null}
              {event.status === 'cancelled' ? <Badge tone="no">Canceled</Badge> : null}
              {event.hasNotes ? <TextLink href={paths.notes(event.slug)}>Notes</TextLink> : null}
            </p>
          </div>
          <CoverThumbnail cover={event.cover} />
        </li>
      ))}
    </ul>
  )
}
