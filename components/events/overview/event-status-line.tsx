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
import { formatEventTime } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { StatusBadge } from './status-badge.tsx'

type EventStatusLineProps = { event: ManagedEvent; now: Date; seats?: boolean }

export function EventStatusLine({ event, now, seats = true }: EventStatusLineProps): ReactNode {
  const { status, startsAt, endsAt, overAt, startTime, timeZone, parties, hasNotes } = event
  const state = {
    status,
    startsAt: startsAt.toISOString(),
    overAt: overAt.toISOString(),
    hasTime: startTime !== null,
    hasNotes,
  }
  const past = overAt <= now
  const toApprove = status === 'published' && !past ? countExpectedGuests(parties).toApprove : 0
  const times = { startsAt, endsAt, timeZone, hasTime: startTime !== null }
  return (
    <span className="flex flex-wrap items-center gap-x-3 gap-y-1 text-fine sm:gap-x-4 sm:text-body">
      {event.skippedFrom ? (
        <Badge tone="no">{t('Skipped')}</Badge>
      ) : (
        <StatusBadge event={state} hasSharedNotes={event.hasSharedNotes} now={now} />
      )}
      <span className="text-pretty">
        <TimeText write={(hourCycle) => formatEventTime(times, hourCycle, past)} />
        {startTime ? '' : `, ${t('time not recorded')}`}
      </span>
      {!seats ? null : event.separateSeats ? (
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
      {toApprove > 0 ? <Badge tone="now">{t('{count} to approve', { count: toApprove })}</Badge> : null}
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
