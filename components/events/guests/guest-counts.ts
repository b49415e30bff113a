import type { RsvpState } from '#domains/events/rules-guest-state'
import type { SeatMode } from '#domains/events/schema'
import { joinWithAnd } from '#lib/text/wording'
import { t } from '#lib/translation/t'

/** Counts of the guests who get an email if the event is moved or canceled. */
export type GuestCounts = { going: number; waiting: number; toApprove: number }

type Party = { state: RsvpState; rsvps: number; people: number }

export function countExpectedGuests(parties: readonly Party[]): GuestCounts {
  const count = (state: RsvpState) =>
    parties.filter((party) => party.state === state).reduce((sum, { rsvps }) => sum + rsvps, 0)
  return { going: count('going'), waiting: count('waitlisted') + count('offered'), toApprove: count('to-approve') }
}

/** How many people have a seat through an RSVP, including plus-ones. */
export function countSeatedPeople(parties: readonly Party[]): number {
  return parties.filter(({ state }) => state === 'going').reduce((sum, { people }) => sum + people, 0)
}

type SeatedGuests = { parties: readonly (Party & { mode: SeatMode | null })[]; walkIns: number }

/** How many seats are taken, in all or of one kind, as the event's page counts them. Walk-ins sit in the room. */
export function countSeatsTaken({ parties, walkIns }: SeatedGuests, mode?: SeatMode): number {
  const ofMode = mode ? parties.filter((party) => party.mode === mode) : parties

  return countSeatedPeople(ofMode) + (mode === 'online' ? 0 : walkIns)
}

/**
 * Returns a phrase such as "12 people going and 3 on the waitlist", or null if no one is expected. Don't append a verb,
 * since the phrase may be singular or plural.
 */
export function expectedGuestsText({ going, waiting, toApprove }: GuestCounts): string | null {
  const groups: string[] = []
  if (going > 0) groups.push(t('{count, plural, one {# person} other {# people}} going', { count: going }))
  if (waiting > 0)
    groups.push(
      groups.length === 0
        ? t('{count, plural, one {# person} other {# people}} on the waitlist', { count: waiting })
        : t('{count} on the waitlist', { count: waiting }),
    )
  if (toApprove > 0)
    groups.push(
      groups.length === 0
        ? t('{count, plural, one {# person} other {# people}} to approve', { count: toApprove })
        : t('{count} to approve', { count: toApprove }),
    )
  return joinWithAnd(groups) || null
}
