import type { Claim } from '#domains/board/context/guest-cookie'
import type { Id, Participant } from '#domains/board/model/state'
import type { Attendee } from '#domains/board/rules/policy'
import type { Identity } from '#domains/board/store/identities'

/** The ids to look up for a claim: its session's and its RSVP's. */
export function lookupIdsOf({ sessionId, seat }: Claim): Id[] {
  return [sessionId, seat?.rsvpId].flatMap((id) => id ?? [])
}

/** The person whom a claim names, even if their browser isn't admitted yet. A session wins over a seat. */
export function namedIdentityOf({ sessionId, seat }: Claim, found: ReadonlyMap<Id, Identity | null>): Identity | null {
  const member = found.get(sessionId ?? '')
  if (member || !seat) return member ?? null

  const guest = found.get(seat.rsvpId)
  return guest?.seat?.generation === seat.generation ? guest : null
}

/** The named person, unless the browser has only opened their link. Until it is admitted, it is a visitor. */
export function admittedIdentityOf(claim: Claim, named: Identity | null): Identity | null {
  return named?.seat && !claim.seat?.browser ? null : named
}

export function attendeeOf(who: Identity | null, participant: Participant | undefined): Attendee {
  return { checkedIn: who?.checkedIn === true, belongs: who?.belongs === true, participant: participant ?? null }
}

/** The admitted browser, if the person is known by their seat. Otherwise null. */
export function seatBrowserOf(claim: Claim, who: Identity | null): string | null {
  return (who?.seat && claim.seat?.browser) ?? null
}
