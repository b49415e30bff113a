import type { ReactNode } from 'react'
import { DateTile } from '#components/ui/date-and-icon-tiles.tsx'
import { LocalTime } from '#components/ui/local-time.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import {
  formatDay,
  formatEventTime,
  formatTimeRange,
  formatUpcomingDay,
  formatViewerTime,
  type HourCycle,
  isFarAhead,
  withZoneName,
} from '#lib/time/date-format'

type EventTimes = { startsAt: string; endsAt: string; timeZone: string; hasTime: boolean; mode?: string }

type EventDateTimeProps = { event: EventTimes; past?: boolean; readerZone?: string | null }

/** Shows the time in the event’s zone and in `readerZone`, a member’s setting that defaults to the device’s zone. */
export function EventDateTime({ event, past = false, readerZone = null }: EventDateTimeProps): ReactNode {
  const { hasTime } = event
  const times = { ...event, startsAt: new Date(event.startsAt), endsAt: new Date(event.endsAt) }
  const withYear = past || isFarAhead(times.startsAt, new Date())
  return (
    <>
      <strong>
        <TimeText write={(hourCycle) => formatEventTime(times, hourCycle, withYear)} />
      </strong>
      {past || !hasTime ? null : (
        <span className="block text-muted">
          <ViewerLocalTime event={event} zone={readerZone} />
        </span>
      )}
    </>
  )
}

type DateTimeRowProps = { event: EventTimes; past?: boolean; readerZone: string | null; children?: ReactNode }

/** An event’s date and time beside a calendar icon, with the reader’s local time below. `children` follow the time. */
export function DateTimeRow({ event, past = false, readerZone, children }: DateTimeRowProps): ReactNode {
  const { timeZone, hasTime } = event
  const times = { startsAt: new Date(event.startsAt), endsAt: new Date(event.endsAt), timeZone, hasTime }
  const withYear = past || isFarAhead(times.startsAt, new Date())
  const dayOf = withYear ? formatDay : formatUpcomingDay
  const day = dayOf(times.startsAt, timeZone)
  const time = (hourCycle: HourCycle) =>
    withZoneName(formatTimeRange(times.startsAt, times.endsAt, timeZone, hourCycle, dayOf), event)
  return (
    <div className="tile-row">
      <DateTile at={times.startsAt} timeZone={timeZone} />
      <p>
        <strong>{day}</strong>
        <span className="sr-only">, </span>
        <span>
          {hasTime ? (
            <span className="me-1">
              <TimeText write={time} />
            </span>
          ) : null}{' '}
          {children}
        </span>
        {past || !hasTime ? null : (
          <small>
            <ViewerLocalTime event={event} zone={readerZone} />
          </small>
        )}
      </p>
    </div>
  )
}

function ViewerLocalTime({ event, zone }: { event: EventTimes; zone: string | null }): ReactNode {
  const { startsAt, endsAt, timeZone } = event
  if (zone)
    return <TimeText write={(hourCycle) => formatViewerTime(startsAt, endsAt, timeZone, zone, hourCycle) ?? ''} />
  return <LocalTime start={startsAt} end={endsAt} zone={timeZone} />
}
