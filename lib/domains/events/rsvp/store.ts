import type { Answer } from '#domains/events/rules-rsvp-questions'
import { db, type Tx } from '#lib/db/client'
import type { Person, Rsvp, RsvpRequest } from '#lib/db/generated/client'
import { newId } from '#lib/ids'

/**
 * Marks an RSVP as canceled. Its former status is kept for undo, unless an organizer cancels (`byDesk`). `roles` are
 * the roles that the guest loses, stored so that undo can restore them.
 */
export async function cancelRsvpRow(
  tx: Tx,
  rsvp: Rsvp,
  sequence: number,
  now: Date,
  byDesk = false,
  roles: readonly { role: string; accepted: boolean }[] = [],
): Promise<void> {
  await tx.rsvp.update({
    where: { id: rsvp.id },
    data: {
      status: 'cancelled',
      cancelledAt: now,
      cancelledFrom: byDesk ? null : rsvp.status,
      freedRoles: roles.map(({ role }) => role),
      assignedRoles: roles.filter(({ accepted }) => accepted).map(({ role }) => role),
      ...(byDesk && { heldTopics: [] }),
      wantedMode: null,
      offeredUntil: null,
      seatedFrom: null,
      invitationDue: false,
      sequence,
    },
  })
}

/** A `queuedAt` time that puts an RSVP at the front of the waitlist. */
export async function queuedAtForFrontOfWaitlist(tx: Tx, eventId: string, now: Date): Promise<Date> {
  const first = await tx.rsvp.findFirst({
    where: { eventId, OR: [{ status: 'waitlisted' }, { wantedMode: { not: null } }] },
    select: { queuedAt: true },
    orderBy: { queuedAt: 'asc' },
  })
  return new Date((first?.queuedAt ?? now).getTime() - 1)
}

/** Stores an unconfirmed RSVP. Returns its id. */
export async function createRsvpRequest(
  tx: Tx,
  request: Pick<RsvpRequest, 'eventId' | 'email' | 'name' | 'topic' | 'mode' | 'plusOnes' | 'subscribe'> & {
    answers?: Answer[]
    guestId?: string | null
    browser?: string | null
  },
): Promise<string> {
  const id = newId()
  await tx.rsvpRequest.create({ data: { id, ...request } })
  return id
}

export async function findRsvpRequests(tx: Tx, ids: string[]): Promise<RsvpRequest[]> {
  return tx.rsvpRequest.findMany({ where: { id: { in: ids } } })
}

/** @param browser - a result of `browserKeyOf` */
export async function findLatestRequestOfBrowser(
  tx: Tx,
  eventId: string,
  browser: string,
): Promise<RsvpRequest | null> {
  return tx.rsvpRequest.findFirst({ where: { eventId, browser }, orderBy: { createdAt: 'desc' } })
}

export async function markRsvpRequestsConfirmed(
  tx: Tx,
  confirmed: readonly { requestId: string; rsvpId: string }[],
  now: Date,
): Promise<void> {
  const [requestIds, rsvpIds] = [confirmed.map((one) => one.requestId), confirmed.map((one) => one.rsvpId)]
  await tx.$executeRaw`
    UPDATE "RsvpRequest" r SET "confirmedAt" = ${now}, "rsvpId" = c.rsvp, "guestId" = NULL
    FROM unnest(${requestIds}::uuid[], ${rsvpIds}::uuid[]) AS c(request, rsvp) WHERE r."id" = c.request`
}

export async function findRsvpRequestForMail(id: string) {
  return db().rsvpRequest.findUnique({ where: { id }, include: { event: true } })
}

/** Whether the person is an organizer, or moderates or hosts any event. An RSVP link must not sign such a person in. */
export async function hasPrivilegedRole(tx: Tx, { id, role }: Pick<Person, 'id' | 'role'>): Promise<boolean> {
  if (role !== 'member') return true
  // A host who canceled still counts as privileged: their RSVP link can undo the cancellation and restore the role.
  const found = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "EventModerator" WHERE "personId" = ${id}::uuid
    UNION SELECT 1 FROM "EventRole" WHERE "personId" = ${id}::uuid AND "role" IN ('host', 'moderator')
    UNION SELECT 1 FROM "Rsvp" WHERE "personId" = ${id}::uuid AND 'host' = ANY("assignedRoles")`
  return found.length > 0
}

/** The records behind an RSVP link: an unconfirmed request, a confirmed RSVP, or both. */
export type RsvpLink = {
  eventId: string
  email: string
  /** What the link is signed with. A request's link keeps 0, even if it is confirmed into an older RSVP. */
  generation: number
  rsvp: Rsvp | null
  request: RsvpRequest | null
  person: Person | null
  /** The event's current end. It may have been rescheduled since the link was sent. */
  endsAt: Date
}

/** Finds the request or RSVP that a token names, without locking; null if there is none. */
export async function findRsvpLink(tx: Tx, id: string): Promise<RsvpLink | null> {
  const [request = null] = await tx.$queryRaw<(RsvpRequest & { endsAt: Date })[]>`
    SELECT r.*, e."endsAt" FROM "RsvpRequest" r JOIN "Event" e ON e."id" = r."eventId" WHERE r."id" = ${id}::uuid`
  const rsvpId = request ? request.rsvpId : id
  const include = { person: true, event: { select: { endsAt: true } } }
  const rsvp = rsvpId === null ? null : await tx.rsvp.findUnique({ where: { id: rsvpId }, include })
  const endsAt = request?.endsAt ?? rsvp?.event.endsAt
  if (!endsAt) return null

  return {
    eventId: request?.eventId ?? rsvp?.eventId ?? '',
    email: request?.email ?? rsvp?.person.email ?? '',
    generation: rsvp?.id === id ? rsvp.generation : 0,
    rsvp,
    request,
    person: rsvp?.person ?? null,
    endsAt,
  }
}
