import type { ReactNode } from 'react'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { seatModes } from '#domains/events/schema'
import { isFull, seatsLeftLabel, seatsTakenLabel, waitlistExplanation } from '#domains/events/seats-and-waitlist/view'
import { modeNames, type Pools, type PoolView } from '#domains/events/view'
import { withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'

/** Shows how many seats are free, or nothing if they are unlimited. The parent must be a wrapping flex row. */
export function SeatAvailability({ event }: { event: PoolView & { pools: Pools | null } }): ReactNode {
  const { pools } = event
  if (!pools && event.capacity === null) return null
  // Explain the waitlist only if seats are full or someone is waiting.
  const hasWaitlist = (pools ? Object.values(pools) : [event]).some((seats) => isFull(seats) || seats.waiting > 0)
  return (
    <>
      <div className="fact grid gap-1 text-muted">
        {pools ? (
          seatModes.map((mode) => (
            <SeatCountLine key={mode} seats={pools[mode]} name={withLabel(modeNames()[mode], '')} />
          ))
        ) : (
          <SeatCountLine seats={event} name="" />
        )}
      </div>
      {hasWaitlist ? <p className="basis-full text-fine text-muted">{waitlistExplanation()}</p> : null}
    </>
  )
}

function SeatCountLine({ seats, name }: { seats: PoolView; name: string }): ReactNode {
  const { going, capacity, waiting } = seats
  return (
    <p className="flex flex-wrap items-center gap-x-3 gap-y-1 [&_.fact]:hidden">
      {capacity === null ? null : (
        <CountDots filled={Math.min(going, capacity)} total={capacity} label={seatsTakenLabel(seats)} />
      )}
      <span>
        {name}
        {capacity === null && going === 0 ? t('No one yet. Be the first.') : seatsLeftLabel(seats)}
        {waiting > 0 ? `, ${t('{count} on the waitlist', { count: waiting })}` : ''}
      </span>
    </p>
  )
}
