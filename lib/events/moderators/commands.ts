import type { Actor } from '#lib/auth/actor'
import { isOwnEmail } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { transaction } from '#lib/db/client'
import { mayEditEvents } from '#lib/events/policy'
import { claimNoLongerOpen } from '#lib/events/roles/rules'
import { deleteModeratorClaim, holdsRole } from '#lib/events/roles/store'
import { noSuchEvent } from '#lib/events/rules'
import { wrongField } from '#lib/events/rules-row'
import { addModerator, lockSeats, removeModerator } from '#lib/events/store'
import { enqueueMail } from '#lib/mail/outbox'
import { lockExistingPerson, lockPerson } from '#lib/people/store'
import { notify } from '#lib/realtime/port'
import { ok, organizersOnly, type Result } from '#lib/result'
import * as store from './store.ts'
import { addInvitation, removeInvitation } from './store.ts'

/** Deletes the invitation of a moderator who has not signed in yet. Idempotent. */
export async function withdrawModeratorInvitation(actor: Actor, eventId: string, email: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return organizersOnly('manage events')
  return transaction(async (tx) => {
    const detail = { personId: null }
    if (await store.removeInvitation(tx, eventId, email))
      await recordAuditEntry(tx, actor, { act: 'moderator-released', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}

/**
 * Makes someone a moderator of the events that they were invited to moderate. Called when they sign in by email; an
 * RSVP link does not prove enough, since emails get forwarded.
 */
export async function acceptModeratorInvitations(email: string): Promise<void> {
  await transaction(async (tx) => {
    const person = await lockExistingPerson(tx, email)
    if (!person || person.removedAt) return
    const events = await store.takeInvitations(tx, email)
    for (const eventId of events) {
      await addModerator(tx, eventId, person.id)
      await deleteModeratorClaim(tx, eventId, person.id)
    }
    if (events.length > 0) await notify(tx, 'quorum_person', person.id)
  })
}

/**
 * Makes someone a moderator by email address, with immediate effect on open boards. Someone without an account is
 * invited, and becomes a moderator on their first sign-in.
 * @param claimed - true when accepting a volunteer; refuses if they have withdrawn meanwhile
 */
export async function assignModerator(
  actor: Actor,
  eventId: string,
  email: string,
  claimed = false,
): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return organizersOnly('manage events')
  return transaction(async (tx) => {
    const person = await lockExistingPerson(tx, email)
    if (person?.removedAt) return wrongField('email', 'That person is blocked. Unblock them first.')
    if (!(await lockSeats(tx, eventId))) return noSuchEvent()
    if (claimed && !(person && (await holdsRole(tx, { eventId, personId: person.id, role: 'moderator' }))))
      return claimNoLongerOpen()
    if (!person) {
      if (!(await addInvitation(tx, eventId, email))) return ok(null)
      await enqueueMail(tx, { kind: 'moderator-chosen', to: email, payload: { eventId } })
      const detail = { personId: null }
      await recordAuditEntry(tx, actor, { act: 'moderator-chosen', subject: 'event', subjectId: eventId, detail })
      return ok(null)
    }
    // Deletes an invitation from before they had an account. It would make them a moderator again after their removal.
    await removeInvitation(tx, eventId, email)
    const isNew = await addModerator(tx, eventId, person.id)
    await deleteModeratorClaim(tx, eventId, person.id)
    if (!isNew) return ok(null)
    if (!isOwnEmail(actor, email)) await enqueueMail(tx, { kind: 'moderator-chosen', to: email, payload: { eventId } })
    await notify(tx, 'quorum_person', person.id)
    const detail = { personId: person.id }
    await recordAuditEntry(tx, actor, { act: 'moderator-chosen', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}

/** Removes a moderator. Idempotent. */
export async function unassignModerator(actor: Actor, eventId: string, personId: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return organizersOnly('manage events')
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    const seats = await lockSeats(tx, eventId)
    if (!seats) return noSuchEvent()
    if (!(await removeModerator(tx, eventId, personId))) return ok(null)
    if (person && !isOwnEmail(actor, person.email) && seats.now < seats.event.overAt)
      await enqueueMail(tx, { kind: 'moderator-released', to: person.email, payload: { eventId } })
    await notify(tx, 'quorum_person', personId)
    const detail = { personId }
    await recordAuditEntry(tx, actor, { act: 'moderator-released', subject: 'event', subjectId: eventId, detail })
    return ok(null)
  })
}
