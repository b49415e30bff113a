import type { ReactNode } from 'react'
import { Pips } from '#components/ui/pips.tsx'
import { seatModes } from '#lib/events/schema'
import { isFull, seatRule, seatsLeft, seatsTaken } from '#lib/events/seats/view'
import { modeNames, type Pools, type PoolView } from '#lib/events/view'

/** The number of guests, as dots and in words, and of people on the waitlist; one line each for in person and online. */
export function Seats({ event }: { event: PoolView & { pools: Pools | null } }): ReactNode {
  const { pools } = event
  // While there are free seats, how the waitlist moves is of no interest.
  const waits = (pools ? Object.values(pools) : [event]).some((seats) => isFull(seats) || seats.waiting > 0)
  return (
    <span className="grid gap-2">
      {pools ? <SeparateSeats pools={pools} /> : <PoolSeats seats={event} />}
      {waits ? <span className="text-fine text-muted">{seatRule}</span> : null}
    </span>
  )
}

function SeparateSeats({ pools }: { pools: Pools }): ReactNode {
  return (
    <span className="grid gap-2">
      {seatModes.map((mode) => (
        <span key={mode} className="flex flex-wrap items-center gap-x-4 gap-y-2">
          <span>{modeNames[mode]}:</span>
          <PoolSeats seats={pools[mode]} />
        </span>
      ))}
    </span>
  )
}

function PoolSeats({ seats }: { seats: PoolView }): ReactNode {
  const { going, capacity, waiting } = seats
  if (capacity === null) return going === 0 ? 'No one yet. Be the first.' : seatsLeft(seats)
  return (
    <span className="flex flex-wrap items-center gap-x-4 gap-y-2">
      <Pips filled={Math.min(going, capacity)} total={capacity} size="large" label={seatsTaken(seats)} />
      <span>
        {seatsLeft(seats)}
        {waiting > 0 ? `, ${waiting} on the waitlist` : ''}
      </span>
    </span>
  )
}
