import { isActiveRsvp, type RsvpState } from '#domains/events/rules-guest-state'

type Party = { state: RsvpState; rsvps: number; people: number }

const sumOf = (parties: readonly Party[], state: RsvpState, key: 'rsvps' | 'people') =>
  parties.filter((party) => party.state === state).reduce((sum, party) => sum + party[key], 0)

/** With their plus-ones, like every number of guests. */
export function countPeopleToApprove(parties: readonly Party[]): number {
  return sumOf(parties, 'to-approve', 'people')
}

export function countSeatedPlusOnes(parties: readonly Party[]): number {
  return sumOf(parties, 'going', 'people') - sumOf(parties, 'going', 'rsvps')
}

/** Whether anyone has a seat, or may still get one. */
export function hasExpectedGuests(parties: readonly Party[]): boolean {
  return parties.some(({ state }) => isActiveRsvp(state))
}
