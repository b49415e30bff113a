import { mayEditEvents } from '#domains/events/policy'
import { checkEventAcceptsRsvps, noSuchEvent } from '#domains/events/rules'
import type { LockedSeats } from '#domains/events/seats-and-waitlist/commands'
import { seatOrWaitlistGuest } from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { removeModerator } from '#domains/events/store'
import { setAgreedToBeNamed } from '#domains/events/store-guest-names'
import { personBlockedError } from '#domains/people/person/rules'
import { lockPerson } from '#domains/people/person/store'
import type { Actor, Member } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import { limitConcurrentTransactions } from '#lib/db/limit-concurrent-transactions'
import { newId } from '#lib/ids'
import { notify } from '#lib/realtime/notify-and-listen'
import { ok, type Result, signInFirst } from '#lib/result'
import { notifyOrganizersOfRoles } from './commands-release-and-restore.ts'
import { assignModerator, deleteModeratorInvitation } from './moderators.ts'
import { type EventRole, noSuchRole, roleFilledError, roleNeedsSeatError, unfilledRoleCountsOf } from './rules.ts'
import * as store from './store.ts'

/**
 * Gives the member an open role at an event, and a seat. Idempotent. A moderator needs no seat, and can moderate only
 * once an organizer accepts them (organizers need no acceptance).
 */
export async function volunteerForRole(actor: Actor, eventId: string, role: EventRole): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  if (role === 'moderator' && mayEditEvents(actor)) return assignModerator(actor, eventId, actor.email)
  // Any failure rolls back the transaction, so that a member who is refused isn't left on the waitlist.
  return limitConcurrentTransactions(() =>
    runTransactionOrRollBack<null>(async (tx) => {
      if ((await lockPerson(tx, actor.id))?.removedAt !== null) return personBlockedError()
      const seats = await lockSeats(tx, eventId)
      if (!seats) return noSuchEvent()
      const open = checkEventAcceptsRsvps(seats.event, seats.now)
      if (!open.ok) return open
      const { holders, taken } = await store.readRoleHoldersAndCounts(tx, eventId)
      if (holders.some((holder) => holder.personId === actor.id && holder.role === role)) return ok(null)
      if (unfilledRoleCountsOf(seats.event, taken, seats.now)[role] === 0) return roleFilledError()
      const seated = role === 'moderator' ? ok(null) : await reserveSeatForVolunteer(tx, seats, actor, role)
      if (!seated.ok) return seated
      await store.addRoleHolder(tx, { eventId, personId: actor.id, role })
      await notifyOrganizersOfRoles(tx, { eventId, roles: [role], change: 'claimed' }, actor.email)
      return ok(null)
    }),
  )
}

async function reserveSeatForVolunteer(
  tx: Tx,
  seats: LockedSeats,
  actor: Member,
  role: EventRole,
): Promise<Result<null>> {
  const done = await seatOrWaitlistGuest(tx, seats, { personId: actor.id, email: actor.email, rsvpId: newId() })
  if (!done.ok) return done

  // A host may wait for a seat, since an organizer has to accept them anyway.
  return done.value.status === 'going' || role === 'host' ? ok(null) : roleNeedsSeatError()
}

/** Gives up one of the actor's roles. A moderator loses their rights. The seat stays. Idempotent. */
export async function giveUpRole(actor: Actor, eventId: string, role: EventRole): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await lockPerson(tx, actor.id)
    const seats = await lockSeats(tx, eventId)
    return seats ? giveUpLockedRole(tx, seats, actor, role) : noSuchEvent()
  })
}

/** As `giveUpRole`. The caller must lock the Person and Event rows. */
export async function giveUpLockedRole(
  tx: Tx,
  seats: LockedSeats,
  { id: personId, email }: { id: string; email: string },
  role: EventRole,
): Promise<Result<null>> {
  const open = checkEventAcceptsRsvps(seats.event, seats.now)
  if (!open.ok) return open

  const eventId = seats.event.id
  const claimed = await store.removeRoleHolder(tx, { eventId, personId, role })
  const moderated =
    role === 'moderator' &&
    ((await removeModerator(tx, eventId, personId)) || (await deleteModeratorInvitation(tx, eventId, email)))
  if (!claimed && !moderated) return ok(null)

  if (moderated) {
    await notify(tx, 'quorum_person', personId)
    await recordAuditEntry(
      tx,
      { kind: 'member', id: personId },
      { act: 'moderator-released', subject: 'event', subjectId: eventId, detail: { personId } },
    )
  }
  await notifyOrganizersOfRoles(tx, { eventId, roles: [role], change: 'returned' }, email)
  return ok(null)
}

/** Saves whether the event's page names the actor, as a guest and in all their roles. Works after the event too. */
export async function setOwnNameShownOnEvent(
  actor: Actor,
  eventId: string,
  role: EventRole,
  named: boolean,
): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  const key = { eventId, personId: actor.id, role }
  return transaction(async (tx) => {
    if (!(await store.holdsRole(tx, key))) return noSuchRole()
    await setAgreedToBeNamed(tx, { eventId, personId: actor.id }, named)
    return ok(null)
  })
}
