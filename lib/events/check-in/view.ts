import { guestStateLabels } from '#lib/events/guests/view'
import type { RsvpState, RsvpStatus } from '#lib/events/rules-guest-state'
import { t } from '#lib/translation/t'
import { containsAllSearchWords, mayCheckIn } from './rules.ts'

export type CheckInGuest = {
  personId: string
  name: string
  /** The guest's email address. Null unless the viewer is an organizer. */
  email: string | null
  state: RsvpState
  status: RsvpStatus
  plusOnes: number
  came: boolean
  /** Whether they joined the online meeting by their personal link, instead of being checked in. */
  online: boolean
  /** Whether the guest's seat is online, at an event with separate in-person and online seats. */
  seatOnline: boolean
  /** Whether the guest came without an RSVP. Undoing the check-in removes such a guest from the list. */
  walkIn: boolean
}

export type WalkInInput = { id: string; name: string; email: string }

/** A check-in, an undo or a walk-in that a host has entered and the server has not confirmed yet. */
export type PendingCheckIn = { personId: string; came: boolean } | WalkInInput

const isWalkIn = (checkIn: PendingCheckIn): checkIn is WalkInInput => !('personId' in checkIn)

/** The guest list with the unsaved check-ins applied. New walk-ins come first. */
export function withPendingCheckIns(
  guests: readonly CheckInGuest[],
  pending: readonly PendingCheckIn[],
): CheckInGuest[] {
  const known = new Set(guests.map(({ personId }) => personId))
  const arrived = pending
    .filter(isWalkIn)
    .filter(({ id }) => !known.has(id))
    .map(({ id: personId, name }) => ({ ...newGuest, personId, name }))
  const latest = new Map(pending.flatMap((checkIn) => (isWalkIn(checkIn) ? [] : [[checkIn.personId, checkIn.came]])))
  return [...arrived.toReversed(), ...guests]
    .map((guest) => {
      const came = latest.get(guest.personId) ?? guest.came
      return { ...guest, came, online: came && guest.online }
    })
    .filter(({ came, walkIn }) => came || !walkIn)
}

const newGuest = {
  email: null,
  state: 'going',
  status: 'going',
  plusOnes: 0,
  came: true,
  online: false,
  seatOnline: false,
  walkIn: true,
} as const

/** Queues a check-in. It replaces earlier ones for the same guest. */
export function addPendingCheckIn(pending: readonly PendingCheckIn[], checkIn: PendingCheckIn): PendingCheckIn[] {
  return [...pending.filter((one) => isWalkIn(one) || isWalkIn(checkIn) || one.personId !== checkIn.personId), checkIn]
}

/** Removes a saved check-in from the queue. If the server changed a walk-in's id, updates it in the queue too. */
export function removeSavedCheckIn(
  pending: readonly PendingCheckIn[],
  saved: PendingCheckIn,
  personId: string | null,
): PendingCheckIn[] {
  const left = pending.filter((one) => one !== saved)
  if (!isWalkIn(saved) || personId === null) return left
  return left.map((one) => (!isWalkIn(one) && one.personId === saved.id ? { ...one, personId } : one))
}

const headcountOf = (guests: readonly CheckInGuest[]) => guests.reduce((sum, { plusOnes }) => sum + 1 + plusOnes, 0)

/** A summary such as "12 of 40 here, 5 of them online". It counts plus-ones, and walk-ins without a seat. */
export function checkInSummary(guests: readonly CheckInGuest[]): string {
  const came = guests.filter((guest) => guest.came)
  const here = headcountOf(came)
  const expected = headcountOf(guests.filter((guest) => guest.came || guest.state === 'going'))
  const online = headcountOf(came.filter((guest) => guest.online))
  return online === 0 || online === here
    ? t('{here} of {expected} here', { here, expected })
    : t('{here} of {expected} here, {online} of them online', { here, expected, online })
}

/** What a host needs to know about a guest at a glance: "Here · +1", "Joins online", "On the waitlist". */
export function checkInStatusText({ came, online, seatOnline, state, plusOnes }: CheckInGuest): string {
  const parts = [
    came ? (online ? t('Here online') : t('Here')) : null,
    state === 'going' ? null : guestStateLabels()[state],
    state === 'going' && seatOnline && !came ? t('Joins online') : null,
    plusOnes > 0 ? `+${plusOnes}` : null,
  ]
  return parts.filter(Boolean).join(' · ')
}

export function searchCheckInList(guests: readonly CheckInGuest[], typed: string): CheckInGuest[] {
  return guests.filter(({ name, email }) => containsAllSearchWords(`${name} ${email ?? ''}`, typed))
}

/** The label of a guest's check-in button; null if the viewer may not check them in. */
export function checkInButtonLabel({ came, state }: CheckInGuest, isOrganizer: boolean): string | null {
  if (came) return t('Undo')
  if (mayCheckIn(state, false)) return t('Check in')
  return mayCheckIn(state, isOrganizer) ? t('Let in') : null
}

export const maxWalkInNameLength = 60
