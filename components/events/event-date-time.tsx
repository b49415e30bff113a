import type { ReactNode } from 'react'
import { DateTile } from '#components/ui/date-and-icon-tiles.tsx'
import { YourTime } from '#components/ui/local-time.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatEventTime, formatViewerTime, isFarAhead, withZoneName } from '#lib/time/date-format'
import { formatLocalDay, formatLocalTimeRange, formatLocalUpcomingDay, type HourCycle } from '#lib/time/local-format'
import { localTimeAt, offsetMsAt } from '#lib/time/zone-rules'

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
  const start = localTimeAt(new Date(event.startsAt), timeZone)
  const end = localTimeAt(new Date(event.endsAt), timeZone)
  const withYear = past || isFarAhead(new Date(event.startsAt), new Date())
  const dayOf = withYear ? formatLocalDay : formatLocalUpcomingDay
  const day = dayOf(start)
  const time = (hourCycle: HourCycle) => withZoneName(formatLocalTimeRange(start, end, hourCycle, dayOf), event)
  return (
    <div className="tile-row">
      <DateTile local={start} />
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
  return <YourTime start={startsAt} end={endsAt} zone={timeZone} offsetMs={offsetMsAt(new Date(startsAt), timeZone)} />
}
