import { removeRegularFromAllSeries } from '#domains/events/regulars/store'
import { releaseRoles } from '#domains/events/roles/commands-release-and-restore'
import { deleteInvitationsOfAddress } from '#domains/events/roles/moderators'
import { cancelLockedRsvp } from '#domains/events/rsvp/commands'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { listActiveRsvpEventIds } from '#domains/events/seats-and-waitlist/store-rsvps'
import { findRsvp, removeModeratorEverywhere } from '#domains/events/store'
import { checkRoleChange, noSuchPerson } from '#domains/people/person/rules'
import {
  deleteSessions,
  lockExistingPerson,
  lockOrCreateAccount,
  lockOrganizers,
  lockPerson,
  setPersonBlocked,
} from '#domains/people/person/store'
import { liftErasedBlock } from '#domains/people/person/store-blocks'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { notify } from '#lib/realtime/notify-and-listen'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** Blocks a person by the id of their account or subscription. Returns the account's id. */
export function blockPerson(actor: Actor, id: string): Promise<Result<string>> {
  return block(actor, async (tx) => (await lockPerson(tx, id)) ?? lockOrCreateAccountOfSubscriber(tx, id))
}

/** The same for any address, also one that the site has never seen. */
export function blockAddress(actor: Actor, email: string): Promise<Result<string>> {
  return block(actor, (tx) => lockOrCreateAccount(tx, email))
}

/**
 * Blocks a person: they lose their sessions, open streams, upcoming RSVPs and roles (moderator too), and a trigger
 * pauses their subscription. What they wrote stays. Idempotent. An organizer can't block themselves or the last
 * organizer.
 */
async function block(actor: Actor, lockAccount: (tx: Tx) => Promise<Person | null>): Promise<Result<string>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can block people.'))

  return transaction(async (tx) => {
    const organizers = await lockOrganizers(tx)
    if (!organizers.includes(actor.id)) return organizersOnly(t('Only organizers can block people.'))

    const person = await lockAccount(tx)
    if (!person) return noSuchPerson()

    const personId = person.id
    if (actor.id === personId)
      return fail('conflict', 'not-yourself', t('You can’t block yourself. Ask another organizer.'))
    if (person.removedAt) return ok(personId)
    const verdict = checkRoleChange(organizers, { personId, role: 'member' })
    if (!verdict.ok) return verdict

    await setPersonBlocked(tx, personId, await readDatabaseTime(tx))
    await deleteSessions(tx, personId)
    await tx.subscriptionRequest.deleteMany({ where: { email: person.email } })
    await cancelUpcomingRsvpsOfPerson(tx, personId, person.email)
    await releaseRoles(tx, person, { notOverAt: await readDatabaseTime(tx) })
    await removeRegularFromAllSeries(tx, personId)
    const moderated = await removeModeratorEverywhere(tx, personId)
    for (const eventId of new Set([...moderated, ...(await deleteInvitationsOfAddress(tx, person.email))]))
      await recordAuditEntry(tx, actor, {
        act: 'moderator-released',
        subject: 'event',
        subjectId: eventId,
        detail: { personId },
      })
    await notify(tx, 'quorum_person', personId)
    await recordAuditEntry(tx, actor, { act: 'person-removed', subject: 'person', subjectId: personId })
    return ok(personId)
  })
}

async function lockOrCreateAccountOfSubscriber(tx: Tx, subscriptionId: string): Promise<Person | null> {
  const subscription = await tx.subscription.findUnique({ where: { id: subscriptionId } })
  return subscription && lockOrCreateAccount(tx, subscription.email)
}

/**
 * Unblocks a person, as a member without moderator roles. A paused subscription resumes, but their canceled RSVPs stay
 * canceled. Idempotent.
 */
export async function unblockPerson(actor: Actor, personId: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can block people.'))
  return transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    if (!person) return noSuchPerson()
    return person.removedAt ? unblockAccount(tx, actor, personId) : ok(null)
  })
}

/** The same by an address, which is all that finds someone whose data was erased. Refuses one that isn't blocked. */
export async function unblockByAddress(actor: Actor, email: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can block people.'))

  return transaction(async (tx) => {
    const person = await lockExistingPerson(tx, email)
    if (person?.removedAt) return unblockAccount(tx, actor, person.id)

    if (!(await liftErasedBlock(tx, email))) {
      const message = t('That email address isn’t blocked. Check it for a typo.')
      return fail('invalid', 'not-blocked', message, { fields: { email: [message] } })
    }
    await recordAuditEntry(tx, actor, { act: 'person-reinstated', subject: 'person' })
    return ok(null)
  })
}

async function unblockAccount(tx: Tx, actor: Actor, personId: string): Promise<Result<null>> {
  await setPersonBlocked(tx, personId, null)
  await recordAuditEntry(tx, actor, { act: 'person-reinstated', subject: 'person', subjectId: personId })
  return ok(null)
}

/** Cancels a person's RSVPs to events that are not over. Locks the events in id order, to avoid deadlocks. */
async function cancelUpcomingRsvpsOfPerson(tx: Tx, personId: string, to: string): Promise<void> {
  for (const eventId of await listActiveRsvpEventIds(tx, personId)) {
    const seats = await lockSeats(tx, eventId)
    const rsvp = seats && (await findRsvp(tx, eventId, personId))
    if (rsvp) await cancelLockedRsvp(tx, seats, rsvp, to, { byDesk: true })
  }
}
