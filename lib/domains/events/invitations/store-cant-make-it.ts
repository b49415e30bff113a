import { cantMakeItSql } from '#domains/events/store-guest-state-sql'
import { stoppedEmailsSql } from '#domains/events/store-stopped-series'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

// Someone says no on their invitation's page, or by canceling their RSVP. A subscriber's no is also a request for the notes.
// Someone who misses the waitlist's offer also counts as “can't make it”, but never said no, so no notes are requested.

/** Whether someone pressed “Can’t make it”. They may have an RSVP by now. */
export async function hasDeclined(tx: Tx, eventId: string, email: string): Promise<boolean> {
  return (await tx.invitation.count({ where: { eventId, email, declinedAt: { not: null } } })) > 0
}

/** Saves “Can’t make it”. Null takes it back. */
export async function saveDeclinedAt(tx: Tx, eventId: string, email: string, declinedAt: Date | null): Promise<void> {
  await tx.invitation.updateMany({ where: { eventId, email }, data: { declinedAt } })

  if (declinedAt) await requestNotesAfterNo(tx, [eventId], email)
  else await tx.notesRequest.deleteMany({ where: { eventId, email, afterNo: true, sentAt: null } })
}

/** Lets the answers to an event's invitation lapse. The notes were promised, so their requests stay. */
export async function clearDeclines(tx: Tx, eventId: string): Promise<void> {
  await tx.invitation.updateMany({ where: { eventId, declinedAt: { not: null } }, data: { declinedAt: null } })
}

/**
 * Stores a confirmed request for the notes for each subscriber who can't make it, or `only` for one. Idempotent. A trigger in
 * prisma/sql/notes-requests.sql removes it when they RSVP after all.
 */
export async function requestNotesAfterNo(tx: Tx, eventIds: readonly string[], only?: string): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "NotesRequest" ("id", "eventId", "email", "afterNo", "createdAt", "confirmedAt")
    SELECT gen_random_uuid(), c."eventId", c."email", true, c."since", c."since" FROM ${cantMakeItSql} c
     WHERE c."eventId" = ANY(${[...eventIds]}::uuid[]) ${only ? Prisma.sql`AND c."email" = ${only}` : Prisma.empty}
       AND EXISTS (SELECT FROM "Subscription" s WHERE s."email" = c."email" AND s."endedAt" IS NULL FOR KEY SHARE)
       AND NOT EXISTS (SELECT FROM "NotesRequest" q WHERE q."eventId" = c."eventId" AND q."email" = c."email" AND q."afterNo")`
}

/** Whether someone's no will bring them the notes. */
export async function getsNotesAfterNo(tx: Tx, eventId: string, email: string): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "NotesRequest" WHERE "eventId" = ${eventId}::uuid AND "email" = ${email}
       AND "afterNo" AND "sentAt" IS NULL AND NOT has_unsubscribed("email") AND "email" NOT IN ${stoppedEmailsSql(eventId)}`
  return rows.length > 0
}
