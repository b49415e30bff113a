import type { ReactNode } from 'react'
import { EventCover } from '#components/events/event-cover.tsx'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { CellNote, OnPhone, Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { placeWithoutMapLink } from '#domains/events/rules-map-link'
import { seats } from '#domains/events/seats-and-waitlist/view'
import { type EventView, isPast, modeLabel } from '#domains/events/view'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { formatTime, formatTimestamp } from '#lib/time/date-format'
import { shortZoneName } from '#lib/time/zone-names'
import { t } from '#lib/translation/t'
import { StatusBadge } from './status-badge.tsx'

type EventTableProps = {
  caption: string
  events: readonly EventView[]
  /** The number of RSVPs that await approval, by event id. */
  toApprove?: ReadonlyMap<string, number>
  /** The ids of the events that subscribers were invited to. */
  announced?: ReadonlySet<string>
  /** The ids of the events whose notes are shared by link. */
  shared?: ReadonlySet<string>
  now: Date
  empty: ReactNode
}

export function EventTable({ caption, events, toApprove, announced, shared, now, empty }: EventTableProps): ReactNode {
  return (
    <Table
      caption={caption}
      empty={empty}
      middle
      columns={[
        { label: t('Event') },
        { label: t('When'), className: 'lg:w-44' },
        { label: t('Status'), className: 'lg:w-36' },
        { label: t('RSVPs'), end: true, className: 'lg:w-28' },
        { label: t('Go to'), hideLabel: true, className: 'lg:w-24' },
      ]}
      rows={events.map((event) => ({
        key: event.id,
        cells: [
          <EventName key="name" event={event}>
            <span className="block text-fine text-muted first-letter:uppercase max-sm:sr-only">
              {modeLabel(event.mode)}
              {event.place ? (
                <>
                  , <bdi>{placeWithoutMapLink(event.place) ?? event.place}</bdi>
                </>
              ) : null}
            </span>
          </EventName>,
          <EventDateCell key="when" event={event} />,
          <span key="state">
            <StatusBadge event={event} hasSharedNotes={shared?.has(event.id) ?? false} now={now} />
            {event.status === 'published' && announced?.has(event.id) === false ? (
              <CellNote>{t('Not announced')}</CellNote>
            ) : null}
          </span>,
          <RsvpCounts key="coming" event={event} past={isPast(event, now)} toApprove={toApprove?.get(event.id) ?? 0} />,
          <EventQuickActionLink key="way" event={event} now={now} />,
        ],
      }))}
    />
  )
}

export function EventName({ event, children }: { event: EventView; children: ReactNode }): ReactNode {
  return (
    <span className="items-center gap-3 sm:flex">
      <EventCover
        event={event}
        shape="square"
        simple
        lazy
        decorative
        className="w-11 flex-none [--cover-radius:0.5rem] max-sm:hidden"
      />
      <span className="min-w-0 wrap-anywhere">
        <TextLink href={paths.organizeEvent(event.id)} className="title-link font-semibold">
          <bdi dir={directionOf(event.title)}>{event.title}</bdi>
        </TextLink>
        {children}
      </span>
    </span>
  )
}

function EventDateCell({ event: { startsAt, timeZone, hasTime } }: { event: EventView }): ReactNode {
  const at = new Date(startsAt)
  return (
    <OnPhone words={formatTimestamp(at, timeZone, null)}>
      <Timestamp at={at} zone={timeZone} hours={false} />
      <span className="block text-fine text-muted">
        {hasTime ? (
          <TimeText write={(hourCycle) => `${formatTime(at, timeZone, hourCycle)} ${shortZoneName(timeZone)}`} />
        ) : (
          t('Time not recorded')
        )}
      </span>
    </OnPhone>
  )
}

type RsvpCountsProps = { event: EventView; past: boolean; toApprove: number }

function RsvpCounts({ event: { id, going, capacity, waiting }, past, toApprove }: RsvpCountsProps): ReactNode {
  const words = past
    ? t('{count, plural, one {# RSVP} other {# RSVPs}}', { count: going })
    : t('{count, plural, one {# going} other {# going}}', { count: going })
  const isWorthSaying = going + waiting + toApprove > 0

  return (
    <>
      <OnPhone words={isWorthSaying ? words : null}>
        <span className="fact whitespace-nowrap">{seatsTakenText(going, capacity)}</span>
      </OnPhone>
      {waiting > 0 ? <CellNote>{t('{count} on the waitlist', { count: waiting })}</CellNote> : null}
      {toApprove > 0 ? (
        <CellNote>
          <TextLink href={paths.organizeGuests(id)} className="inline-block sm:py-1">
            {t('{count} to approve', { count: toApprove })}
          </TextLink>
        </CellNote>
      ) : null}
    </>
  )
}

function seatsTakenText(going: number, capacity: number | null): string {
  if (capacity === null) return String(going)
  return going > capacity ? `${going}, ${seats(capacity)}` : t('{count} of {total}', { count: going, total: capacity })
}

/** Links to the page that organizers most likely need now: Edit for a draft, Notes for a past event, else Board. */
function EventQuickActionLink({ event, now }: { event: EventView; now: Date }): ReactNode {
  const { id, slug, status, overAt, title } = event
  if (status === 'cancelled') return null
  const name = <bdi>{title}</bdi>
  const hidden = <span className="sr-only" />
  const [label, href] =
    status === 'draft'
      ? [tRich('Edit<hidden> of {title}</hidden>', { title: name, hidden }), paths.organizeEdit(id)]
      : new Date(overAt) <= now
        ? [tRich('Notes<hidden> of {title}</hidden>', { title: name, hidden }), paths.organizeNotes(id)]
        : [tRich('Board<hidden> of {title}</hidden>', { title: name, hidden }), paths.board(slug)]
  return (
    <ButtonLink href={href} variant="secondary" size="small">
      {label}
    </ButtonLink>
  )
}
