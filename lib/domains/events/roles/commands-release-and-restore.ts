import { enqueueMail } from '#domains/mail/outbox'
import type { MailPayloads } from '#domains/mail/payload-and-template-types'
import { listOrganizerEmails } from '#domains/people/manage/store'
import type { Tx } from '#lib/db/client'
import type { Event, Rsvp } from '#lib/db/generated/client'
import {
  addAcceptedRoleHolder,
  addRoleHolder,
  type HeldRole,
  isAbsentModerator,
  removeRolesOf,
  rolesToRestore,
} from './store.ts'

/**
 * Emails the organizers, except the address `by`, that someone claimed or gave up roles. Each organizer gets at most
 * three such emails an hour; a fourth is delayed and includes later changes.
 */
export async function notifyOrganizersOfRoles(
  tx: Tx,
  payload: MailPayloads['event-roles-changed'],
  by: string,
): Promise<void> {
  for (const to of await listOrganizerEmails(tx))
    if (to !== by) await enqueueMail(tx, { kind: 'event-roles-changed', to, payload, limit: 'event-role', late: true })
}

/** Call this after saving someone's no. If they moderate, organizers hear that they can't come and keep the role. */
export async function notifyOrganizersIfModerator(tx: Tx, eventId: string, email: string): Promise<void> {
  if (await isAbsentModerator(tx, eventId, email))
    await notifyOrganizersOfRoles(
      tx,
      { eventId, roles: ['moderator'], change: 'returned', stillModerates: true },
      email,
    )
}

/**
 * Removes the roles of someone who can't come, at one event or at every upcoming one, and emails the organizers.
 * Returns the removed roles. Accepted moderators keep their role, since it needs no seat.
 */
export async function releaseRoles(
  tx: Tx,
  person: { id: string; email: string },
  where: string | { notOverAt: Date },
): Promise<HeldRole[]> {
  const freed = await removeRolesOf(tx, person.id, where)
  for (const [eventId, held] of Map.groupBy(freed, (one) => one.eventId))
    await notifyOrganizersOfRoles(
      tx,
      { eventId, roles: held.map(({ role }) => role), change: 'returned' },
      person.email,
    )
  return freed
}

/** Restores the roles of a guest who undoes their cancellation, except roles that someone else has taken since. */
export async function restoreRoles(tx: Tx, event: Event, canceled: Rsvp, email: string): Promise<void> {
  const roles = await rolesToRestore(tx, event, canceled)
  if (roles.length === 0) return
  const { eventId, personId, assignedRoles } = canceled
  for (const role of roles)
    await (assignedRoles.includes(role) ? addAcceptedRoleHolder : addRoleHolder)(tx, { eventId, personId, role })
  await notifyOrganizersOfRoles(tx, { eventId, roles, change: 'claimed' }, email)
}
