import type { ReactNode } from 'react'
import { DeskTime } from '#components/desk/desk-time.tsx'
import { StatusBadge } from '#components/events/overview/status-badge.tsx'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { shortZoneName } from '#lib/date-format'
import { seats } from '#lib/events/seats/view'
import { type EventView, modeLabel } from '#lib/events/view'
import { paths } from '#lib/paths'

/** Events for organizers. Each has a link to the page that they most likely need. */
export function EventTable({
  caption,
  events,
  toApprove,
  announced,
  now,
  empty,
}: {
  caption: string
  events: readonly EventView[]
  /** How many RSVPs wait for approval, by the id of their event. */
  toApprove?: ReadonlyMap<string, number>
  /** The events that subscribers were invited to. */
  announced?: ReadonlySet<string>
  now: Date
  empty: ReactNode
}): ReactNode {
  return (
    <Table
      caption={caption}
      empty={empty}
      columns={[
        { label: 'Event' },
        { label: 'When', className: 'lg:w-64' },
        { label: 'Status', className: 'lg:w-36' },
        { label: 'RSVPs', end: true, className: 'lg:w-28' },
        { label: 'Go to', hideLabel: true, className: 'lg:w-24' },
      ]}
      rows={events.map((event) => ({
        key: event.id,
        cells: [
          <Name key="name" event={event} />,
          <When key="when" event={event} />,
          <span key="state">
            <StatusBadge event={event} now={now} />
            {event.status === 'published' && announced?.has(event.id) === false ? (
              <span className="block text-fine text-muted">Not announced</span>
            ) : null}
          </span>,
          <Coming key="coming" event={event} toApprove={toApprove?.get(event.id) ?? 0} />,
          <WayOn key="way" event={event} now={now} />,
        ],
      }))}
    />
  )
}

function Name({ event }: { event: EventView }): ReactNode {
  return (
    <>
      <TextLink href={paths.organizeEvent(event.id)} className="font-semibold wrap-anywhere">
        <bdi>{event.title}</bdi>
      </TextLink>
      <span className="block text-fine wrap-anywhere text-muted first-letter:uppercase">
        {modeLabel(event.mode)}
        {event.place ? (
          <>
            , <bdi>{event.place}</bdi>
          </>
        ) : null}
      </span>
    </>
  )
}

function When({ event }: { event: EventView }): ReactNode {
  return (
    <span>
      <DeskTime at={new Date(event.startsAt)} zone={event.timeZone} hours={event.hasTime} />
      <span className="block text-fine text-muted">
        {event.hasTime ? shortZoneName(event.timeZone) : 'Time not recorded'}
      </span>
    </span>
  )
}

function Coming({
  event: { id, going, capacity, waiting },
  toApprove,
}: {
  event: EventView
  toApprove: number
}): ReactNode {
  return (
    <span className="fact whitespace-nowrap">
      {capacity === null ? going : going > capacity ? `${going}, ${seats(capacity)}` : `${going} of ${capacity}`}
      {waiting > 0 ? <span className="block text-muted">{waiting} on the waitlist</span> : null}
      {toApprove > 0 ? (
        <TextLink href={paths.organizeGuests(id)} className="block py-1">
          {toApprove} to approve
        </TextLink>
      ) : null}
    </span>
  )
}

/** The page that organizers most likely need now. The title links to the others. */
function WayOn({ event, now }: { event: EventView; now: Date }): ReactNode {
  const { id, slug, status, endsAt, title } = event
  if (status === 'cancelled') return null
  const [label, href] =
    status === 'draft'
      ? ['Edit', paths.organizeEdit(id)]
      : new Date(endsAt) <= now
        ? ['Notes', paths.organizeNotes(id)]
        : ['Board', paths.board(slug)]
  return (
    <TextLink href={href} className="inline-flex min-h-8 items-center">
      {label}
      <span className="sr-only">
        {' '}
        of <bdi>{title}</bdi>
      </span>
    </TextLink>
  )
}
