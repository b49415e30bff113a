import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { noSuchEvent } from '#domains/events/rules'
import { isPublishedAndUpcoming } from '#domains/events/rules-status'
import type { LockedSeats } from '#domains/events/seats-and-waitlist/commands'
import { seatChosenParty } from '#domains/events/seats-and-waitlist/commands'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { enqueueMail } from '#domains/mail/outbox'
import { lockExistingPerson, lockOrCreateAccount, lockPerson } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { findActiveSubscriptionId } from '#domains/people/subscriptions/store'
import type { Actor } from '#lib/auth/actor'
import { isOwnEmail } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { editConflict, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { assignModerator, unassignModerator } from './moderators.ts'
import { type EventRole, volunteerNotPendingError } from './rules.ts'
import * as store from './store.ts'

/**
 * An organizer's request to assign or remove a role. `claimed` is true if they accept or decline a volunteer. Accepting
 * fails if another organizer has declined the volunteer meanwhile, and vice versa.
 */
type RoleRequest = { role: EventRole; claimed?: boolean | undefined }

/**
 * Gives someone a role at an event, even if the role already has enough people. It is also how an organizer accepts a
 * member who volunteered to moderate or host. Returns `seated` if that took a host off the waitlist. Idempotent.
 */
export async function assignRole(
  actor: Actor,
  eventId: string,
  { role, email, claimed }: RoleRequest & { email: string },
): Promise<Result<'seated' | null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  if (role === 'moderator') return assignModerator(actor, eventId, email, claimed)

  // A failure rolls back, so that no new account remains.
  return runTransactionOrRollBack(async (tx) => {
    const isSubscriber = (await findActiveSubscriptionId(tx, email)) !== null
    const person = isSubscriber ? await lockOrCreateAccount(tx, email) : await lockExistingPerson(tx, email)
    if (await isBlocked(tx, email)) return wrongField('email', t('That person is blocked. Unblock them first.'))
    if (!person) return wrongField('email', t('No one here has that email address. Add them under Guests first.'))
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    if (claimed && !(await store.holdsRole(tx, { eventId, personId: person.id, role })))
      return volunteerNotPendingError()

    const waitingHosts = role === 'host' ? await store.listHostsToSeat(tx, eventId) : []
    const host = waitingHosts.find(({ personId }) => personId === person.id)
    await assignRoleAndNotify(tx, actor, seats, person, role)
    if (!host) return ok(null)

    await seatChosenParty(tx, actor, seats.event, host)
    return ok('seated' as const)
  })
}

/** Removes someone's role, or declines a member who volunteered for it. They keep their seat. Idempotent. */
export async function removeRole(
  actor: Actor,
  eventId: string,
  { role, personId, claimed }: RoleRequest & { personId: string },
): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const done = await transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    const { holders } = await store.readRoleHoldersAndCounts(tx, eventId)
    if (claimed && holders.some((one) => one.personId === personId && one.role === role && !one.waits))
      return editConflict(t('Someone else just accepted them.'), t('Reload the page to remove them.'))
    return ok(person !== null && (await revokeRoleAndNotify(tx, actor, seats, person, role)))
  })
  if (!done.ok) return done
  return role === 'moderator' && !done.value ? unassignModerator(actor, eventId, personId) : ok(null)
}

/** Assigns a role and emails the person. Idempotent. The caller must lock the Person and Event rows. */
export async function assignRoleAndNotify(
  tx: Tx,
  actor: Actor,
  seats: LockedSeats,
  { id: personId, email }: Person,
  role: EventRole,
): Promise<void> {
  const eventId = seats.event.id
  if (!(await store.addAcceptedRoleHolder(tx, { eventId, personId, role }))) return
  // No email is sent for a draft event: the person gets it when the event is published.
  if (!isOwnEmail(actor, email) && isPublishedAndUpcoming(seats.event, seats.now))
    await enqueueMail(tx, { kind: 'event-role-assigned', to: email, payload: { eventId, role } })
  const detail = { personId, role }
  await recordAuditEntry(tx, actor, { act: 'event-role-assigned', subject: 'event', subjectId: eventId, detail })
}

/** Removes a role and emails the person; false if they lacked it. The caller must lock the Person and Event rows. */
export async function revokeRoleAndNotify(
  tx: Tx,
  actor: Actor,
  seats: LockedSeats,
  { id: personId, email }: Person,
  role: EventRole,
): Promise<boolean> {
  const eventId = seats.event.id
  await store.preventRoleRestore(tx, { eventId, personId, role })
  if (!(await store.removeRoleHolder(tx, { eventId, personId, role }))) return false
  if (!isOwnEmail(actor, email) && isPublishedAndUpcoming(seats.event, seats.now))
    await enqueueMail(tx, { kind: 'event-role-removed', to: email, payload: { eventId, role } })
  const detail = { personId, role }
  await recordAuditEntry(tx, actor, { act: 'event-role-removed', subject: 'event', subjectId: eventId, detail })
  return true
}
