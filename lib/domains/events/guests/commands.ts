import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { cancelLockedRsvp } from '#domains/events/rsvp/commands'
import { checkEventAcceptsRsvps, noSuchEvent } from '#domains/events/rules'
import {
  guestState,
  isActiveRsvp,
  isOnWaitlist,
  type RsvpState,
  type RsvpStatus,
} from '#domains/events/rules-guest-state'
import { approveRsvps, type LockedSeats, seatChosenParty } from '#domains/events/seats-and-waitlist/commands'
import { type SeatChoices, seatOrWaitlistGuest } from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { hasRoomFor } from '#domains/events/seats-and-waitlist/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import * as store from '#domains/events/store'
import { isolateBidi } from '#domains/mail/render-html-and-text'
import { personBlockedError } from '#domains/people/person/rules'
import { lockOrCreatePersonByEmail, lockPerson } from '#domains/people/person/store'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import type { Person, Rsvp } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { editConflict, fail, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { isSameName } from './rules-same-name.ts'
import { readNameOfAddress } from './store.ts'

export type ChangedGuest = { personId: string; status: RsvpStatus; state: RsvpState }

type LockedGuest = { seats: LockedSeats; person: Person; rsvp: Rsvp; state: RsvpState }

const withoutRsvp = (personId: string): ChangedGuest => ({ personId, status: 'cancelled', state: 'cancelled' })

async function readChangedGuest(tx: Tx, eventId: string, person: Person): Promise<ChangedGuest> {
  const rsvp = await store.findRsvp(tx, eventId, person.id)
  return rsvp ? { personId: person.id, status: rsvp.status, state: guestState(rsvp, person) } : withoutRsvp(person.id)
}

/** Runs `work` for an organizer, with the Person and Event rows locked. Does nothing if the person has no RSVP. */
async function withLockedGuest(
  actor: Actor,
  eventId: string,
  personId: string,
  work: (tx: Tx, guest: LockedGuest) => Promise<Result<null>>,
): Promise<Result<ChangedGuest>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    const rsvp = person && (await store.findRsvp(tx, eventId, personId))
    if (!rsvp) return ok(withoutRsvp(personId))
    const done = await work(tx, { seats, person, rsvp, state: guestState(rsvp, person) })
    return done.ok ? ok(await readChangedGuest(tx, eventId, person)) : done
  })
}

/** Refuses what adding a guest would silently drop: another name, or more plus-ones for someone who has an RSVP. */
function checkNameAndPlusOnesMatch(
  typed: { name: string } & SeatChoices,
  knownName: string,
  rsvp: Rsvp | null,
): Result<null> {
  const hasRsvp = rsvp !== null && rsvp.status !== 'cancelled'
  const name = isolateBidi(knownName || typed.name)

  if (knownName && !isSameName(knownName, typed.name))
    return wrongField(
      'email',
      hasRsvp
        ? t('{name} already has an RSVP with this email address. Enter another address.', { name })
        : t('This email address belongs to {name}. Enter that name, or another address.', { name }),
    )

  return hasRsvp && (typed.plusOnes ?? 0) > rsvp.plusOnes
    ? wrongField('plusOnes', t('{name} already has an RSVP, and can add plus-ones on their RSVP page.', { name }))
    : ok(null)
}

/**
 * Lets an organizer add an approved guest, who is seated or waitlisted, and is emailed a link to cancel. Idempotent.
 * @param checksName - refuse if the site knows the address under another name. Without this option, that person is added,
 *   and keeps their name. With it, `isRepeat` says that their RSVP stayed as it was, so they get no email.
 */
export async function addGuest(
  actor: Actor,
  eventId: string,
  guest: { name: string; email: string } & SeatChoices,
  { checksName = false } = {},
): Promise<Result<ChangedGuest & { isRepeat?: true }>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  // Any failure rolls back the transaction, so that no newly created Person row remains.
  return runTransactionOrRollBack(async (tx) => {
    const knownName = await readNameOfAddress(tx, guest.email)
    const { person } = await lockOrCreatePersonByEmail(tx, guest.email, guest.name)
    if (person.removedAt) return personBlockedError()
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    const before = await readChangedGuest(tx, eventId, person)
    const rsvp = await store.findRsvp(tx, eventId, person.id)
    const checked = checksName ? checkNameAndPlusOnesMatch(guest, knownName ?? person.name, rsvp) : ok(null)
    if (!checked.ok) return checked

    const { mode, plusOnes } = guest
    // `askedAt` is set to 1970, which is before any RSVP deadline: organizers may add guests after the deadline.
    const who = { personId: person.id, email: person.email, askedAt: new Date(0), approved: true as const }
    const done = await seatOrWaitlistGuest(tx, seats, { ...who, mode, plusOnes, rsvpId: newId() }, { added: true })
    if (!done.ok) return done
    await approveRsvps(tx, eventId, [person.id])
    const after = await readChangedGuest(tx, eventId, person)
    if (after.state === before.state) return ok(checksName ? { ...after, isRepeat: true as const } : after)

    const detail = { personId: person.id }
    await recordAuditEntry(tx, actor, { act: 'guest-added', subject: 'event', subjectId: eventId, detail })
    return ok(after)
  })
}

/** Emails the guest, who gets a seat or joins the waitlist. Does nothing if the RSVP isn't awaiting approval. */
export async function approveGuest(actor: Actor, eventId: string, personId: string): Promise<Result<ChangedGuest>> {
  return withLockedGuest(actor, eventId, personId, async (tx, { seats, state }) => {
    if (state !== 'to-approve') return ok(null)
    const open = checkEventAcceptsRsvps(seats.event, seats.now)
    if (!open.ok) return open
    await approveRsvps(tx, eventId, [personId])
    await recordAuditEntry(tx, actor, {
      act: 'guest-approved',
      subject: 'event',
      subjectId: eventId,
      detail: { personId },
    })
    return ok(null)
  })
}

/** Approves RSVPs in the given order. The ids come from the organizer's page, so newer RSVPs stay unapproved. */
export async function approveGuests(
  actor: Actor,
  eventId: string,
  personIds: readonly string[],
): Promise<Result<ChangedGuest[]>> {
  const guests: ChangedGuest[] = []
  for (const personId of personIds) {
    const done = await approveGuest(actor, eventId, personId)
    if (!done.ok) return done
    guests.push(done.value)
  }
  return ok(guests)
}

/**
 * Seats a waiting guest with their plus-ones, and emails them. A guest who waits to switch gets that seat. Idempotent.
 * @param overLimit - the organizer has agreed to seat more people than the limit, which stays as it is
 */
export async function seatGuest(
  actor: Actor,
  eventId: string,
  personId: string,
  { overLimit = false } = {},
): Promise<Result<ChangedGuest>> {
  return withLockedGuest(actor, eventId, personId, async (tx, { seats, rsvp }) => {
    const party = seats.plan.queue.find(({ id }) => id === rsvp.id)
    if (!party) return ok(null)
    const open = checkEventAcceptsRsvps(seats.event, seats.now)
    if (!open.ok) return open
    if (!overLimit && !hasRoomFor(seats.plan, party))
      return fail(
        'conflict',
        'event-full',
        t('There aren’t enough free seats. To go over the limit, reload the guest list and give the seat there.'),
      )

    await seatChosenParty(tx, actor, seats.event, rsvp)
    return ok(null)
  })
}

/**
 * Cancels a guest's RSVP and emails them, with the reason if there is one. The seat goes to the waitlist. Someone who waits for
 * approval is declined. Idempotent, also for someone without an RSVP.
 */
export async function removeGuest(
  actor: Actor,
  eventId: string,
  personId: string,
  reason?: string,
): Promise<Result<ChangedGuest>> {
  return withLockedGuest(actor, eventId, personId, (tx, guest) => cancelRsvpByOrganizer(tx, actor, guest, reason))
}

/** As `removeGuest`, but refused if another organizer has approved the RSVP in the meantime. */
export async function declineGuest(
  actor: Actor,
  eventId: string,
  personId: string,
  reason?: string,
): Promise<Result<ChangedGuest>> {
  return withLockedGuest(actor, eventId, personId, async (tx, guest) =>
    guest.state === 'going' || isOnWaitlist(guest.state)
      ? editConflict(t('Someone else just approved this RSVP.'), t('Reload the page to remove the guest.'))
      : cancelRsvpByOrganizer(tx, actor, guest, reason),
  )
}

async function cancelRsvpByOrganizer(tx: Tx, actor: Actor, guest: LockedGuest, reason?: string): Promise<Result<null>> {
  const { seats, person, rsvp, state } = guest
  if (!isActiveRsvp(state)) return ok(null)
  const done = await cancelLockedRsvp(tx, seats, rsvp, person.email, { byDesk: true, ...(reason && { reason }) })
  const detail = { personId: person.id }
  if (done.ok)
    await recordAuditEntry(tx, actor, { act: 'guest-removed', subject: 'event', subjectId: rsvp.eventId, detail })
  return done
}
