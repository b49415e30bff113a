import type { ReactNode } from 'react'
import { TimeText } from '#components/ui/time-text.tsx'
import { type EventView, isPast } from '#domains/events/view'
import { formatEventHours, formatShortDay, formatTime, withZoneName } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

/**
 * An event's day and hours in one short line: “Sat, Jan 9, 10:00 – 11:00 AM (London)”. Phones leave out the end, and
 * the hours of a past event.
 */
export function ShortEventTime({ event, now }: { event: EventView; now: Date }): ReactNode {
  const { timeZone, hasTime } = event
  const times = { startsAt: new Date(event.startsAt), endsAt: new Date(event.endsAt), timeZone }
  const day = formatShortDay(times.startsAt, timeZone, now)
  if (!hasTime) return <span>{`${day}, ${t('time not recorded')}`}</span>

  return (
    <span>
      {day}
      {isPast(event, now) ? null : (
        <span className="sm:hidden">
          ,{' '}
          <TimeText
            write={(hourCycle) => withZoneName(formatTime(times.startsAt, timeZone, hourCycle), { timeZone })}
          />
        </span>
      )}
      <span className="max-sm:hidden">
        , <TimeText write={(hourCycle) => formatEventHours(times, hourCycle, false)} />
      </span>
    </span>
  )
}
