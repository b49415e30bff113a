import type { ReactNode } from 'react'
import { LocalTime } from '#components/ui/local-time.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatEventTime, formatRange, isFarAhead, showsSameTime, timeForReader } from '#lib/date-format'
import { sameTime } from '../ui/local-time-text.ts'

type Timed = { startsAt: string; endsAt: string; timeZone: string; hasTime: boolean }

/**
 * An event’s time, in its own time zone and in the reader’s.
 * @param readerZone - the time zone in a member’s settings; by default that of the device
 */
export function When({
  event,
  past = false,
  readerZone = null,
}: {
  event: Timed
  past?: boolean
  readerZone?: string | null
}): ReactNode {
  const { timeZone, hasTime } = event
  const times = { startsAt: new Date(event.startsAt), endsAt: new Date(event.endsAt), timeZone, hasTime }
  const withYear = past || isFarAhead(times.startsAt, new Date())
  return (
    <>
      <strong>
        <TimeText write={(hourCycle) => formatEventTime(times, hourCycle, withYear)} />
      </strong>
      {hasTime ? null : <span className="block text-muted">Time not recorded</span>}
      {past || !hasTime ? null : (
        <span className="block text-muted">
          <ForReader event={event} zone={readerZone} />
        </span>
      )}
    </>
  )
}

function ForReader({ event, zone }: { event: Timed; zone: string | null }): ReactNode {
  const { startsAt, endsAt, timeZone } = event
  if (zone)
    return <TimeText write={(hourCycle) => timeForReader(startsAt, endsAt, timeZone, zone, hourCycle) ?? sameTime} />
  const [start, end] = [new Date(startsAt), new Date(endsAt)]
  return (
    <LocalTime start={startsAt} end={endsAt} zone={timeZone}>
      {showsSameTime(start, timeZone, 'UTC') ? null : (
        <TimeText write={(hourCycle) => `${formatRange(start, end, 'UTC', hourCycle)} UTC`} />
      )}
    </LocalTime>
  )
}
