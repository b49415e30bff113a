import type { ReactNode } from 'react'
import { Pips } from '#components/ui/pips.tsx'
import { seatModes } from '#lib/events/schema'
import { isFull, seatRule, seatsLeft, seatsTaken } from '#lib/events/seats/view'
import { modeNames, type Pools, type PoolView } from '#lib/events/view'

/**
 * The seats left, as dots and in words, and the length of the waitlist; one line each for in person and online. Nothing if seats
 * are unlimited. For a row that wraps, in which the rule of the waitlist takes a line of its own.
 */
export function Seats({ event }: { event: PoolView & { pools: Pools | null } }): ReactNode {
  const { pools } = event
  if (!pools && event.capacity === null) return null
  // While there are free seats, how the waitlist moves is of no interest.
  const waits = (pools ? Object.values(pools) : [event]).some((seats) => isFull(seats) || seats.waiting > 0)
  return (
    <>
      <div className="fact grid gap-1 text-muted">
        {pools ? (
          seatModes.map((mode) => <PoolSeats key={mode} seats={pools[mode]} name={`${modeNames[mode]}: `} />)
        ) : (
          <PoolSeats seats={event} name="" />
        )}
      </div>
      {waits ? <p className="basis-full text-fine text-muted">{seatRule}</p> : null}
    </>
  )
}

function PoolSeats({ seats, name }: { seats: PoolView; name: string }): ReactNode {
  const { going, capacity, waiting } = seats
  return (
    <p className="flex flex-wrap items-center gap-x-3 gap-y-1 [&_.fact]:hidden">
      {capacity === null ? null : (
        <Pips filled={Math.min(going, capacity)} total={capacity} label={seatsTaken(seats)} />
      )}
      <span>
        {name}
        {capacity === null && going === 0 ? 'No one yet. Be the first.' : seatsLeft(seats)}
        {waiting > 0 ? `, ${waiting} on the waitlist` : ''}
      </span>
    </p>
  )
}
