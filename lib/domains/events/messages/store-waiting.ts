import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { lockMessage } from './store.ts'

const isWaitingMessageMail = Prisma.sql`(m."kind" = 'guest-message' AND mail_waits_for_limit(m))`

/** A sent message, of which `waiting` emails wait for a limit. */
export type WaitingMessage = { id: string; subject: string; waiting: number }

/** The waiting messages of an event. If `eventId` is null, those about no event. */
export async function listWaitingMessages(tx: Tx, eventId: string | null): Promise<WaitingMessage[]> {
  return tx.$queryRaw`
    SELECT g."id", g."subject", count(*)::int AS "waiting"
      FROM "GuestMessage" g JOIN "OutgoingMail" m ON m."payload"->>'messageId' = g."id"::text
     WHERE g."eventId" IS NOT DISTINCT FROM ${eventId}::uuid AND ${isWaitingMessageMail}
     GROUP BY g."id" ORDER BY g."sendAt", g."id"`
}

/** Drops a message's waiting emails, and returns how many. If there are any, no further batch is queued. */
export async function dropWaitingMessageMails(tx: Tx, messageId: string): Promise<number> {
  await lockMessage(tx, messageId)

  const count = await tx.$executeRaw`
    UPDATE "OutgoingMail" m SET "droppedAt" = now() WHERE m."payload"->>'messageId' = ${messageId} AND ${isWaitingMessageMail}`
  if (count === 0) return 0

  await tx.$executeRaw`
    UPDATE "GuestMessage" SET "mailed" = "mailed" - ${count}, "reached" = NULL, "finishedAt" = coalesce("finishedAt", now())
     WHERE "id" = ${messageId}::uuid`
  return count
}

/** The ids of held messages whose recipient has since got a seat or a place on the waitlist. */
export async function listHeldMailsToNewGuests(tx: Tx): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT m."id" FROM "OutgoingMail" m JOIN "GuestMessage" g ON g."id"::text = m."payload"->>'messageId'
      JOIN "Person" p ON p."email" = m."recipient" JOIN "Rsvp" r ON r."personId" = p."id" AND r."eventId" = g."eventId"
     WHERE m."isHeld" AND ${isWaitingMessageMail} AND r."status" <> 'cancelled'`
  return rows.map(({ id }) => id)
}
