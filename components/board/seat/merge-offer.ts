import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Outcome } from '#components/board/live/command-outbox.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { hasGivenOnlyName } from './people.ts'

/**
 * The offer to merge this browser's `guest` with the seat or member `name`. `other` is the one that it doesn't act as, and
 * that “Keep separate” forgets.
 */
export type MergeOffer = { guest: string; name: string; other: 'guest' | 'seat' }

/** A member is asked only after the event or the close, when the browser may have a new user. */
export function mergeOfferOf(state: BoardState): MergeOffer | null {
  const { me, viewer } = state
  const { member, guestToMerge, seat } = viewer
  if (member && guestToMerge) return { guest: guestToMerge, name: member.name, other: 'guest' }

  const isGuestWithSeat = me?.guest && hasGivenOnlyName(state) && seat?.state === 'named'
  return isGuestWithSeat ? { guest: me.name, name: seat.name, other: 'seat' } : null
}

export function useMergeOffer(): MergeOffer | null {
  return useBoard(mergeOfferOf, hasSameJson)
}

/** Returns what follows an answer to the offer: a reload as the new person, or the refusal at `place`. */
export function useFinishMergeOffer(place: string): (outcome: Outcome) => void {
  const { store } = useBoardLive()

  return (outcome) => {
    if (outcome.ok) location.reload()
    else store.refuse(place, outcome.refusal)
  }
}
