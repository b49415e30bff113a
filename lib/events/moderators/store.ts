import { db, type Tx } from '#lib/db/client'

/** Invites someone without an account to moderate. Returns false if they already were invited. */
export async function addInvitation(tx: Tx, eventId: string, email: string): Promise<boolean> {
  return (await tx.moderatorInvitation.createMany({ data: [{ eventId, email }], skipDuplicates: true })).count === 1
}

/** Deletes an invitation. Returns false if there was none. */
export async function removeInvitation(tx: Tx, eventId: string, email: string): Promise<boolean> {
  return (await tx.moderatorInvitation.deleteMany({ where: { eventId, email } })).count === 1
}

/** Deletes all invitations of an address, and returns their events in id order. */
export async function takeInvitations(tx: Tx, email: string): Promise<string[]> {
  const rows = await tx.moderatorInvitation.findMany({ where: { email }, orderBy: { eventId: 'asc' } })
  await tx.moderatorInvitation.deleteMany({ where: { email } })
  return rows.map(({ eventId }) => eventId)
}

/** The addresses of invited moderators who have not signed in yet. */
export async function listInvitedModerators(eventId: string): Promise<string[]> {
  const rows = await db().moderatorInvitation.findMany({ where: { eventId }, orderBy: { email: 'asc' } })
  return rows.map(({ email }) => email)
}

export type ModeratedEvent = { id: string; slug: string; title: string; startsAt: Date; timeZone: string }

/** The published events that a person moderates and that are not over, soonest first. */
export async function listModeratedEvents(personId: string): Promise<ModeratedEvent[]> {
  return db().event.findMany({
    where: { moderators: { some: { personId } }, status: 'published', overAt: { gt: new Date() } },
    select: { id: true, slug: true, title: true, startsAt: true, timeZone: true },
    orderBy: [{ startsAt: 'asc' }, { id: 'asc' }],
    take: 100,
  })
}
