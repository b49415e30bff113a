import { guestStateLabels } from '#domains/events/guests/view'
import type { RsvpState, RsvpStatus } from '#domains/events/rules-guest-state'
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
  /** How many of them are checked in with the guest. */
  plusOnesHere: number
  /** Whether they are here: checked in, or known from the board. */
  came: boolean
  /** Whether they were checked in, or used their personal link. Only this can be undone. */
  checkedIn: boolean
  /** Whether they joined the online meeting by their personal link, instead of being checked in. */
  online: boolean
  /** Whether the guest's seat is online, at an event with separate in-person and online seats. */
  seatOnline: boolean
  /** Whether the guest came without an RSVP. Undoing the check-in removes such a guest from the list. */
  walkIn: boolean
}

/** `total` is the event's attendance so far, with people who aren't on the list. Null if no one was counted. */
export type CheckInListView = { guests: CheckInGuest[]; total: number | null }

/** A guest on an open page. One who is `gone` from the list keeps their row, so that the rows below don't move. */
export type CheckInRow = CheckInGuest & { gone?: true }

export type WalkInInput = { id: string; name: string; email: string }

export type CheckInInput = { personId: string; came: boolean; plusOnesHere?: number | undefined }

/** A check-in, an undo or a walk-in that a host has entered and the server has not confirmed yet. */
export type PendingCheckIn = CheckInInput | WalkInInput

const isWalkIn = (checkIn: PendingCheckIn): checkIn is WalkInInput => !('personId' in checkIn)

/** The rows with the unsaved check-ins applied. New walk-ins come last, where they move no row. */
export function withPendingCheckIns(rows: readonly CheckInRow[], pending: readonly PendingCheckIn[]): CheckInRow[] {
  const known = new Set(rows.map(({ personId }) => personId))
  const arrived = pending
    .filter(isWalkIn)
    .filter(({ id }) => !known.has(id))
    .map(({ id: personId, name }) => ({ ...newGuest, personId, name }))
  const latest = new Map(pending.flatMap((checkIn) => (isWalkIn(checkIn) ? [] : [[checkIn.personId, checkIn]])))

  return [...rows, ...arrived].map((row) => withCheckIn(row, latest.get(row.personId)))
}

/** After an undo, only the server knows whether the guest is still here through the board. */
function withCheckIn(row: CheckInRow, checkIn: CheckInInput | undefined): CheckInRow {
  if (!checkIn) return row

  const { came, plusOnesHere } = checkIn
  if (came === row.checkedIn) return { ...row, plusOnesHere: plusOnesHere ?? row.plusOnesHere }
  if (!came && row.walkIn) return asGone(row)

  return { ...row, checkedIn: came, came, online: false, plusOnesHere: came ? (plusOnesHere ?? row.plusOnes) : 0 }
}

const asGone = (row: CheckInRow): CheckInRow => ({ ...row, came: false, checkedIn: false, gone: true })

/** The server's latest list, in the order of the rows that are shown already. New guests come last. */
export function withLatestGuests(rows: readonly CheckInRow[], guests: readonly CheckInGuest[]): CheckInRow[] {
  const latest = new Map(guests.map((guest) => [guest.personId, guest]))
  const known = new Set(rows.map(({ personId }) => personId))

  return [
    ...rows.map((row) => latest.get(row.personId) ?? asGone(row)),
    ...guests.filter(({ personId }) => !known.has(personId)),
  ]
}

const newGuest = {
  email: null,
  state: 'going',
  status: 'going',
  plusOnes: 0,
  plusOnesHere: 0,
  came: true,
  checkedIn: true,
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

const countPeopleHere = (rows: readonly CheckInRow[]) =>
  rows.filter(({ came }) => came).reduce((sum, { plusOnesHere }) => sum + 1 + plusOnesHere, 0)

/** Whether the door needn't expect this guest. A check-in tells more than the kind of seat. */
const isExpectedOnline = ({ checkedIn, online, seatOnline }: CheckInGuest): boolean => (checkedIn ? online : seatOnline)

export function withCallersLast(guests: readonly CheckInGuest[]): CheckInGuest[] {
  return [...guests.filter((guest) => !isExpectedOnline(guest)), ...guests.filter(isExpectedOnline)]
}

/** A summary such as "12 of 40 here". It counts plus-ones and walk-ins, and at a hybrid event only the room. */
export function checkInSummary(all: readonly CheckInRow[], { hybrid = false } = {}): string {
  const rows = hybrid ? all.filter((row) => !isExpectedOnline(row)) : all
  const here = countPeopleHere(rows)
  const expected = rows
    .filter(({ came, state, gone }) => came || (state === 'going' && !gone))
    .reduce((sum, { plusOnes }) => sum + 1 + plusOnes, 0)

  return hybrid
    ? t('{here} of {expected} in the room', { here, expected })
    : t('{here} of {expected} here', { here, expected })
}

/** The line below the summary, such as "15 in all, with or without an RSVP · 5 online". It may be empty. */
export function checkInDetails(
  rows: readonly CheckInRow[],
  total: number | null,
  past: boolean,
  { hybrid = false } = {},
): string {
  const here = countPeopleHere(rows)
  const online = countPeopleHere(rows.filter(isExpectedOnline))
  // The total lacks unsaved check-ins. For a past event, the notes may have a lower number on purpose.
  const inAll = total === null || past ? total : Math.max(total, here)

  const parts = [
    inAll === null ? null : t('{count} in all, with or without an RSVP', { count: inAll }),
    online === 0 || (online === here && !hybrid) ? null : t('{count} online', { count: online }),
  ]
  return parts.filter(Boolean).join(' · ')
}

/** What a host needs to know about a guest at a glance: "Here · +1", "Joins online", "On the waitlist". */
export function checkInStatusText(row: CheckInRow): string {
  const { came, seatOnline, state, gone } = row
  if (gone) return guestStateLabels().removed

  const plusOnes = row.checkedIn ? row.plusOnesHere : row.plusOnes
  const parts = [
    came ? hereText(row) : null,
    state === 'going' ? null : guestStateLabels()[state],
    state === 'going' && seatOnline && !came ? t('Joins online') : null,
    plusOnes > 0 ? `+${plusOnes}` : null,
  ]
  return parts.filter(Boolean).join(' · ')
}

function hereText({ checkedIn, online }: CheckInGuest): string {
  if (!checkedIn) return t('Here on the board')

  return online ? t('Here online') : t('Here')
}

export function searchCheckInList(guests: readonly CheckInRow[], typed: string): CheckInRow[] {
  return guests.filter(({ name, email }) => containsAllSearchWords(`${name} ${email ?? ''}`, typed))
}

/**
 * The label of a guest's check-in button; null if the viewer may not check them in. A guest who is here through the
 * board has nothing to undo. Checking them in still counts their plus-ones, and seats them.
 */
export function checkInButtonLabel({ checkedIn, state }: CheckInGuest, isOrganizer: boolean): string | null {
  if (checkedIn) return t('Undo')
  if (mayCheckIn(state, false)) return t('Check in')
  return mayCheckIn(state, isOrganizer) ? t('Let in') : null
}

export const maxWalkInNameLength = 60

export type DatedEvent = { id: string; title: string; startsAt: Date; timeZone: string }

/** The event of a QR code that was scanned on another day, and today's events at which the viewer may check guests in. */
export type OtherDayScan = { event: DatedEvent; today: DatedEvent[] }
