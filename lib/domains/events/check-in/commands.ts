import { setCheckIn } from '#domains/events/attendance/store'
import * as walkIns from '#domains/events/attendance/store-walk-ins'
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
import { runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { checkMayCheckIn } from './queries.ts'
import { checkInRefusedError, checkWalkInsOpen, haveCommonNamePart, mayCheckIn } from './rules.ts'

/**
 * Checks a guest in, or undoes that. For organizers, and the event's moderators and hosts. Idempotent, so two hosts can
 * check in the same guest, and a request can be retried. A waitlisted guest gets a seat even if the event is full,
 * since they are already in the room.
 */
export async function checkIn(
  actor: Actor,
  eventId: string,
  { personId, came }: { personId: string; came: boolean },
): Promise<Result<null>> {
  const event = await checkMayCheckIn(actor, eventId)
  if (!event.ok) return event
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    const changed = came ? await markCheckedIn(tx, actor, seats, person) : ok(await undoCheckIn(tx, eventId, personId))
    if (!changed.ok) return changed

    // Undoing a check-in brings back the no of a guest who had said so.
    if (!came && person) await requestNotesAfterNo(tx, [eventId], person.email)

    const detail = { personId, came }
    if (changed.value)
      await recordAuditEntry(tx, actor, { act: 'guest-checked-in', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}

/** Checks a guest in, and seats them if needed. Returns false if they were already checked in. */
async function markCheckedIn(
  tx: Tx,
  actor: Actor,
  { event, now }: LockedSeats,
  person: Person | null,
): Promise<Result<boolean>> {
  const rsvp = person && (await findRsvp(tx, event.id, person.id))
  if (!rsvp) return fail('not-found', 'no-such-guest', t('That person has no RSVP for this event.'))
  const state = guestState(rsvp, person)
  // A guest who canceled before being approved still needs approval, or canceling would be a way around it.
  const effectiveState = state === 'cancelled' && rsvp.awaitsApproval ? 'to-approve' : state
  if (!mayCheckIn(effectiveState, isOrganizer(actor))) return checkInRefusedError(isOrganizer(actor))
  if (checkWalkInsOpen(event, now).ok) {
    await walkIns.seatAtCheckIn(tx, rsvp)
    await enqueuePendingRsvpTopics(tx, [rsvp])
    // They joined online while waiting for the room, and came after all.
    if (rsvp.wantedMode === 'in-person' && !rsvp.cameAt) await fillFreeSeatsFromWaitlist(tx, event.id, [rsvp.id])
  }
  return ok((await setCheckIn(tx, event.id, person.id, now)) === 'changed')
}

/** Undoes a check-in, and frees the seat if the check-in granted it. Returns false if the guest wasn't checked in. */
async function undoCheckIn(tx: Tx, eventId: string, personId: string): Promise<boolean> {
  const gone = await walkIns.removeWalkIn(tx, { eventId, personId })
  const done = gone ? 'changed' : await setCheckIn(tx, eventId, personId, null)
  if (gone || (await walkIns.undoSeatAtCheckIn(tx, { eventId, personId }))) await fillFreeSeatsFromWaitlist(tx, eventId)
  return done === 'changed'
}

/**
 * Adds and checks in someone who came without an RSVP. They get a seat even if the event is full. No email is sent now,
 * but with an address they get the notes later. Idempotent.
 * @returns the id needed to undo the check-in
 */
export async function addWalkIn(
  actor: Actor,
  eventId: string,
  { id, name, email }: { id: string; name: string; email?: string | undefined },
): Promise<Result<{ personId: string }>> {
  const event = await checkMayCheckIn(actor, eventId)
  if (!event.ok) return event
  // Any failure rolls back the transaction, so that no newly created Person row remains.
  return runTransactionOrRollBack(async (tx) => {
    const owner = email ? await lockOwnerOfAddress(tx, actor, email, name) : null
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    const open = checkWalkInsOpen(seats.event, seats.now)
    if (!open.ok) return open
    if (owner?.removedAt) return checkInRefusedError(isOrganizer(actor))
    const rsvp = owner && (await findRsvp(tx, eventId, owner.id))
    // Ignore an address that belongs to a guest with another name. Checking that guest in would tell the host who owns
    // the address.
    const listedAs = rsvp && (rsvp.doorName ?? owner.name)
    const person = listedAs && !isOrganizer(actor) && !haveCommonNamePart(listedAs, name) ? null : owner
    if (person && !person.name) await savePersonNameAndTimeZone(tx, person.id, { name })
    const mode = seats.event.separateSeats ? 'in-person' : null
    if (person && !rsvp)
      await walkIns.createWalkInRsvp(tx, { eventId, personId: person.id, mode, doorName: name, now: seats.now })
    const added = person
      ? await markCheckedIn(tx, actor, seats, person)
      : ok(await walkIns.createWalkIn(tx, { id, eventId, name, cameAt: seats.now }))
    if (!added.ok) return added
    const detail = { personId: person?.id ?? null }
    if (added.value)
      await recordAuditEntry(tx, actor, { act: 'walk-in-added', subject: 'event', subjectId: eventId, detail })
    return ok({ personId: person?.id ?? id })
  })
}

/** Only organizers add members. For others, an address that may not join is ignored: a refusal would tell who is one. */
async function lockOwnerOfAddress(tx: Tx, actor: Actor, email: string, name: string): Promise<Person | null> {
  if (!isOrganizer(actor) && !(await mayJoin(tx, email))) return null

  return (await lockOrCreatePersonByEmail(tx, email, name)).person
}
