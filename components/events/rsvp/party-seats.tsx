import type { ReactNode } from 'react'
import { partySeatsText } from '#domains/events/view-party'

/** Goes into the notice that says that a seat is saved. */
export function PartySeats({ plusOnes }: { plusOnes: number }): ReactNode {
  return plusOnes > 0 ? <p>{partySeatsText(plusOnes)}</p> : null
}
