import type { Tx } from '../../db/client.ts'
import type { Event, Rsvp } from '../../db/generated/client.ts'
import { enqueueMail } from '../../mail/outbox.ts'
import { organizerAddresses } from '../../people/reports/store.ts'
import type { EventRole } from './rules.ts'
import { acceptHolder, addHolder, type Holding, removeHoldings, rolesToRestore } from './store.ts'

/**
 * Emails organizers that someone claimed roles at an event or gave them back, except the person who did. At most three an
 * hour; the last one is delayed, and covers those after it.
 */
export async function tellOrganizers(
  tx: Tx,
  news: { eventId: string; roles: EventRole[]; change: 'claimed' | 'returned' },
  by: string,
): Promise<void> {
  for (const to of await organizerAddresses(tx))
    if (to !== by)
      await enqueueMail(tx, { kind: 'event-roles-changed', to, payload: news, limit: 'event-role', late: true })
}

/**
 * Gives back the roles of someone who can't come: at one event, or at all that are not over. Moderators keep the board,
 * since they need no seat. Returns the roles.
 */
export async function freeRoles(
  tx: Tx,
  person: { id: string; email: string },
  where: string | { notOverAt: Date },
): Promise<Holding[]> {
  const freed = await removeHoldings(tx, person.id, where)
  for (const [eventId, held] of Map.groupBy(freed, (one) => one.eventId))
    await tellOrganizers(tx, { eventId, roles: held.map(({ role }) => role), change: 'returned' }, person.email)
  return freed
}

/** Gives someone who undoes a cancellation their roles back as they were, unless someone has replaced them. */
export async function restoreRoles(tx: Tx, event: Event, canceled: Rsvp, email: string): Promise<void> {
  const roles = await rolesToRestore(tx, event, canceled)
  if (roles.length === 0) return
  const { eventId, personId, assignedRoles } = canceled
  for (const role of roles)
    await (assignedRoles.includes(role) ? acceptHolder : addHolder)(tx, { eventId, personId, role })
  await tellOrganizers(tx, { eventId, roles, change: 'claimed' }, email)
}
