import { setCheckIn, setPlusOnesHere } from '#domains/events/attendance/store'
import * as walkIns from '#domains/events/attendance/store-walk-ins'
import { isSameName, nameKeyOf } from '#domains/events/guests/rules-same-name'
import { readNameOfAddress } from '#domains/events/guests/store'
import { requestNotesAfterNo } from '#domains/events/invitations/store-cant-make-it'
import { noSuchEvent } from '#domains/events/rules'
import { guestState } from '#domains/events/rules-guest-state'
import { fillFreeSeatsFromWaitlist, type LockedSeats } from '#domains/events/seats-and-waitlist/commands'
import { enqueuePendingRsvpTopics } from '#domains/events/seats-and-waitlist/pending-topics'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import { mayJoin } from '#domains/people/person/membership'
import { lockOrCreatePersonByEmail, lockPerson, savePersonNameAndTimeZone } from '#domains/people/person/store'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { signWithSiteKey } from '#lib/auth/site-key'
import { runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { idFromBytes } from '#lib/ids'
import { fail, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { checkMayCheckIn } from './queries.ts'
import { checkInRefusedError, checkWalkInsOpen, mayCheckIn } from './rules.ts'
import type { CheckInInput } from './view.ts'

/**
 * Checks a guest in, or undoes that. For organizers, and the event's moderators and hosts. Idempotent, so two hosts can
 * check in the same guest, and a request can be retried. A waitlisted guest gets a seat even if the event is full,
 * since they are already in the room.
 */
export async function checkIn(
  actor: Actor,
  eventId: string,
  { personId, came, plusOnesHere }: CheckInInput,
): Promise<Result<null>> {
  const event = await checkMayCheckIn(actor, eventId)
  if (!event.ok) return event
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    const changed = came
      ? await markCheckedIn(tx, actor, seats, person, plusOnesHere)
      : ok(await undoCheckIn(tx, eventId, personId))
    if (!changed.ok) return changed

    // Undoing a check-in brings back the no of a guest who had said so.
    if (!came && person) await requestNotesAfterNo(tx, [eventId], person.email)

    const detail = { personId, came }
    if (changed.value)
      await recordAuditEntry(tx, actor, { act: 'guest-checked-in', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}

/** Checks a guest in, and seats them if needed. Returns false if that changed nothing. */
async function markCheckedIn(
  tx: Tx,
  actor: Actor,
  { event, now }: LockedSeats,
  person: Person | null,
  plusOnesHere?: number,
): Promise<Result<boolean>> {
  const rsvp = person && (await findRsvp(tx, event.id, person.id))
  if (!rsvp) return fail('not-found', 'no-such-guest', t('That person has no RSVP for this event.'))
  const state = guestState(rsvp, person)
  // A guest who canceled before being approved still needs approval, or canceling would be a way around it.
  const effectiveState = state === 'cancelled' && rsvp.awaitsApproval ? 'to-approve' : state
  if (!mayCheckIn(effectiveState, isOrganizer(actor))) return checkInRefusedError(isOrganizer(actor))
  if ((plusOnesHere ?? 0) > rsvp.plusOnes)
    return wrongField('plusOnesHere', t('This guest has fewer plus-ones. Add the others as walk-ins.'))

  if (checkWalkInsOpen(event, now).ok) {
    await walkIns.seatAtCheckIn(tx, rsvp)
    await enqueuePendingRsvpTopics(tx, [rsvp])
    // They joined online while waiting for the room, and came after all.
    if (rsvp.wantedMode === 'in-person' && !rsvp.cameAt) await fillFreeSeatsFromWaitlist(tx, event.id, [rsvp.id])
  }

  const hasArrived = (await setCheckIn(tx, event.id, person.id, now)) === 'changed'
  const isRecounted = plusOnesHere !== undefined && (await setPlusOnesHere(tx, rsvp.id, plusOnesHere))
  return ok(hasArrived || isRecounted)
}

/** Undoes a check-in, and frees the seat if the check-in granted it. Returns false if the guest wasn't checked in. */
async function undoCheckIn(tx: Tx, eventId: string, personId: string): Promise<boolean> {
  const gone = await walkIns.removeWalkIn(tx, { eventId, personId })
  const done = gone ? 'changed' : await setCheckIn(tx, eventId, personId, null)
  if (gone || (await walkIns.undoSeatAtCheckIn(tx, { eventId, personId }))) await fillFreeSeatsFromWaitlist(tx, eventId)
  return done === 'changed'
}

type WalkIn = { id: string; name: string; email?: string | undefined }

/**
 * Adds and checks in someone who came without an RSVP. They get a seat even if the event is full. No email is sent now,
 * but with an address of their own they get the notes later. Idempotent.
 * @returns the id needed to undo the check-in and, for organizers, who else the address belongs to
 */
export async function addWalkIn(
  actor: Actor,
  eventId: string,
  walkIn: WalkIn,
): Promise<Result<{ personId: string; addressOwner?: string }>> {
  const event = await checkMayCheckIn(actor, eventId)
  if (!event.ok) return event

  // Any failure rolls back the transaction, so that no newly created Person row remains.
  return runTransactionOrRollBack(async (tx) => {
    const { person, addressOwner } = await lockPersonOfWalkIn(tx, actor, walkIn)
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    const open = checkWalkInsOpen(seats.event, seats.now)
    if (!open.ok) return open

    const { name } = walkIn
    const personId = person?.id ?? idWithoutAddress(eventId, walkIn)
    const added = person
      ? await checkInWithAddress(tx, actor, seats, person, name)
      : ok(await walkIns.createWalkIn(tx, { id: personId, eventId, name, cameAt: seats.now }))
    if (!added.ok) return added

    const detail = { personId: person?.id ?? null }
    if (added.value)
      await recordAuditEntry(tx, actor, { act: 'walk-in-added', subject: 'event', subjectId: eventId, detail })
    return ok(addressOwner !== undefined && isOrganizer(actor) ? { personId, addressOwner } : { personId })
  })
}

/**
 * Locks or creates the person with the walk-in's address. If that may be someone else, returns only their name.
 * Only organizers add members. For others, an address that may not join is ignored: a refusal would tell who is one.
 */
async function lockPersonOfWalkIn(
  tx: Tx,
  actor: Actor,
  { name, email }: WalkIn,
): Promise<{ person?: Person; addressOwner?: string }> {
  if (!email || (!isOrganizer(actor) && !(await mayJoin(tx, email)))) return {}

  // Someone with no name yet could be anyone.
  const addressOwner = await readNameOfAddress(tx, email)
  if (addressOwner !== null && !isSameName(addressOwner, name)) return { addressOwner }

  // Another host may have just added someone with this address.
  const { person } = await lockOrCreatePersonByEmail(tx, email, name)
  return person.name && !isSameName(person.name, name) ? { addressOwner: person.name } : { person }
}

/** If an address was left out, the id acts as a person's would: a host can't predict it, and gets it again for a repeat. */
function idWithoutAddress(eventId: string, { id, name, email }: WalkIn): string {
  return email ? idFromBytes(signWithSiteKey('walk-in', eventId, email, nameKeyOf(name))) : id
}

/** Returns false if they were already checked in. */
async function checkInWithAddress(
  tx: Tx,
  actor: Actor,
  seats: LockedSeats,
  person: Person,
  name: string,
): Promise<Result<boolean>> {
  if (person.removedAt) return checkInRefusedError(isOrganizer(actor))
  if (!person.name) await savePersonNameAndTimeZone(tx, person.id, { name })

  const { event, now } = seats
  const mode = event.separateSeats ? 'in-person' : null
  if (!(await findRsvp(tx, event.id, person.id)))
    await walkIns.createWalkInRsvp(tx, { eventId: event.id, personId: person.id, mode, doorName: name, now })

  return markCheckedIn(tx, actor, seats, person)
}
