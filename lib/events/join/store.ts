import { db, type Tx } from '#lib/db/client'

/** An RSVP with its person and event, for a personal link; null if there is none. */
export async function findRsvpForJoin(tx: Tx, id: string) {
  const event = { include: { notes: { select: { status: true } } } } as const
  return tx.rsvp.findUnique({ where: { id }, include: { person: true, event } })
}

/** A person's seat at a published event that is not over; null if they have none. */
export async function findSeatOf(eventId: string, personId: string) {
  const event = { status: 'published' as const, overAt: { gt: new Date() } }
  return db().rsvp.findFirst({ where: { eventId, personId, status: 'going', event }, include: { event: true } })
}

/** Records that the guest was sent their personal link, so that a change of the meeting's URL needs no email. */
export async function markJoinLinkSent(rsvpId: string): Promise<void> {
  await db().rsvp.updateMany({ where: { id: rsvpId, hasJoinLink: false }, data: { hasJoinLink: true } })
}
