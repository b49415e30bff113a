import type { ReactNode } from 'react'
import { countExpectedGuests, countSeatsTaken } from '#components/events/guests/guest-counts.ts'
import { Badge } from '#components/ui/badge.tsx'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { seatModes } from '#domains/events/schema'
import { seatsTakenLabel } from '#domains/events/seats-and-waitlist/view'
import { modeNames } from '#domains/events/view'
import { withLabel } from '#lib/text/wording'
import { formatDay, formatEventHours, formatUpcomingDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { StatusBadge } from './status-badge.tsx'

type Props = { event: ManagedEvent; now: Date }

export function EventStatusLine({ event, now }: Props): ReactNode {
  const past = event.overAt <= now
  return (
    <span className="flex flex-wrap items-center gap-x-3 gap-y-1 text-fine sm:gap-x-4 sm:text-body">
      <EventBadges event={event} now={now} />
      <EventTime event={event} now={now} />
      {event.separateSeats ? (
        seatModes.map((mode) => (
          <SeatsTaken
            key={mode}
            name={withLabel(modeNames()[mode], '')}
            capacity={mode === 'online' ? event.onlineSeats : event.capacity}
            going={countSeatsTaken(event, mode)}
            past={past}
          />
        ))
      ) : (
        <SeatsTaken capacity={event.capacity} going={countSeatsTaken(event)} past={past} />
      )}
    </span>
  )
}

/** The event's status, and how many RSVPs wait for approval. */
export function EventBadges({ event, now }: Props): ReactNode {
  if (event.skippedFrom) return <Badge tone="no">{t('Skipped')}</Badge>

  const { status, startsAt, overAt, startTime, parties, hasNotes } = event
  const state = {
    status,
    startsAt: startsAt.toISOString(),
    overAt: overAt.toISOString(),
    hasTime: startTime !== null,
    hasNotes,
  }
  const toApprove = status === 'published' && overAt > now ? countExpectedGuests(parties).toApprove : 0

  return (
    <>
      <StatusBadge event={state} hasSharedNotes={event.hasSharedNotes} now={now} />
      {toApprove > 0 ? <Badge tone="now">{t('{count} to approve', { count: toApprove })}</Badge> : null}
    </>
  )
}

/** The event's day and hours. If they don't fit in one line, the hours move to the next one whole. */
export function EventTime({ event, now }: Props): ReactNode {
  const withYear = event.overAt <= now
  const day = (withYear ? formatDay : formatUpcomingDay)(event.startsAt, event.timeZone)

  return (
    <span>
      {`${day}, `}
      <span className="inline-block">
        {event.startTime === null ? (
          t('time not recorded')
        ) : (
          <TimeText write={(hourCycle) => formatEventHours(event, hourCycle, withYear)} />
        )}
      </span>
    </span>
  )
}

type SeatsTakenProps = { name?: string; capacity: number | null; going: number; past: boolean }

function SeatsTaken({ name = '', capacity, going, past }: SeatsTakenProps): ReactNode {
  const taken = name + seatsTakenLabel({ going, capacity })
  if (capacity === null) return past ? null : <span className="fact max-sm:hidden">{taken}</span>
  return (
    <span className="flex flex-wrap items-center gap-x-3 max-sm:hidden">
      <CountDots filled={Math.min(going, capacity)} total={capacity} label={taken} />
      {capacity <= 24 || going >= capacity ? <span className="fact">{taken}</span> : null}
    </span>
  )
}
