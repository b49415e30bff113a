import { db, type Tx } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'

/** The email addresses of an event’s moderators, including invited ones who have not signed in yet. */
export async function moderatorAddresses(tx: Tx, eventId: string): Promise<string[]> {
  const where = { removedAt: null, moderates: { some: { eventId } } }
  const people = await tx.person.findMany({ where, select: { email: true }, orderBy: { id: 'asc' } })
  const invited = await tx.moderatorInvitation.findMany({ where: { eventId }, select: { email: true } })
  return [...people, ...invited].map(({ email }) => email)
}

/** An event, if the person with this email address moderates it or is invited to. */
export async function findModeratedEvent(id: string, email: string): Promise<(Event & { invited: boolean }) | null> {
  const moderates = { moderators: { some: { person: { email, removedAt: null } } } }
  const where = { id, OR: [moderates, { invited: { some: { email } } }] }
  const event = await db().event.findFirst({ where, include: { invited: { where: { email } } } })
  return event && { ...event, invited: event.invited.length > 0 }
}
