import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

// The table `Invitation`: who was invited to an event, and who can't make it.

/** Who gets an invitation. `id` is a subscription's id, or a person's id for someone who need not be a subscriber. */
export type Recipient = { id: string; email: string }

export type InvitationAnswer = 'rsvp' | 'declined' | 'unanswered'
export type Invitee = Recipient & { name: string | null; isSubscriber: boolean; answer: InvitationAnswer }

/**
 * SQL for an event's invited people, as rows of `Invitee`. It leaves out those who have unsubscribed or were blocked since.
 * A canceled RSVP is an answer too.
 */
export const inviteesSql = (eventId: string | null): Prisma.Sql => Prisma.sql`(
  SELECT coalesce(s."id", p."id") AS "id", i."email", coalesce(nullif(p."name", ''), nullif(s."name", '')) AS "name",
         s."id" IS NOT NULL AS "isSubscriber",
         CASE WHEN r."id" IS NOT NULL THEN 'rsvp' WHEN i."declinedAt" IS NOT NULL THEN 'declined' ELSE 'unanswered' END AS "answer"
    FROM "Invitation" i
    LEFT JOIN "Subscription" s ON s."email" = i."email"
    LEFT JOIN "Person" p ON p."email" = i."email"
    LEFT JOIN "Rsvp" r ON r."eventId" = i."eventId" AND r."personId" = p."id"
   WHERE i."eventId" = ${eventId}::uuid AND p."removedAt" IS NULL
     AND CASE WHEN s."id" IS NULL THEN p."id" IS NOT NULL AND NOT has_unsubscribed(i."email") ELSE s."endedAt" IS NULL END)`

export async function findInvitee(tx: Tx, eventId: string, email: string): Promise<Invitee | null> {
  const [invitee] = await tx.$queryRaw<Invitee[]>`SELECT * FROM ${inviteesSql(eventId)} v WHERE v."email" = ${email}`
  return invitee ?? null
}

export function listInvitees(tx: Tx, eventId: string, answer: InvitationAnswer, limit: number): Promise<Invitee[]> {
  return tx.$queryRaw`
    SELECT * FROM ${inviteesSql(eventId)} v WHERE v."answer" = ${answer} ORDER BY v."name", v."email" LIMIT ${limit}`
}

export type InviteeCounts = { invited: number; declined: number; unanswered: number }

export async function countInvitees(tx: Tx, eventId: string): Promise<InviteeCounts> {
  const [counts] = await tx.$queryRaw<[InviteeCounts]>`
    SELECT (SELECT count(*)::int FROM "Invitation" WHERE "eventId" = ${eventId}::uuid) AS "invited",
           count(*) FILTER (WHERE v."answer" = 'declined')::int AS "declined",
           count(*) FILTER (WHERE v."answer" = 'unanswered')::int AS "unanswered"
      FROM ${inviteesSql(eventId)} v`
  return counts
}

/** Idempotent. The locks keep it from storing an address that is being deleted or changed. */
export async function recordInvitation(tx: Tx, eventId: string, { id, email }: Recipient): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "Invitation" ("eventId", "email") SELECT ${eventId}::uuid, ${email}
     WHERE EXISTS (SELECT FROM "Person" WHERE "id" = ${id}::uuid AND "email" = ${email} FOR KEY SHARE)
        OR EXISTS (SELECT FROM "Subscription" WHERE "id" = ${id}::uuid AND "email" = ${email} FOR KEY SHARE)
    ON CONFLICT DO NOTHING`
}

/** Whether someone pressed “Can’t make it”. They may have an RSVP by now. */
export async function hasDeclined(tx: Tx, eventId: string, email: string): Promise<boolean> {
  return (await tx.invitation.count({ where: { eventId, email, declinedAt: { not: null } } })) > 0
}

export async function saveDeclinedAt(tx: Tx, eventId: string, email: string, declinedAt: Date | null): Promise<void> {
  await tx.invitation.updateMany({ where: { eventId, email }, data: { declinedAt } })
}

export async function clearDeclines(tx: Tx, eventId: string): Promise<void> {
  await tx.invitation.updateMany({ where: { eventId, declinedAt: { not: null } }, data: { declinedAt: null } })
}
