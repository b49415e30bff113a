import { db, readDatabaseTime, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { recipients } from './store.ts'

// Who has been emailed an event's notes, and whether their link still works.

/** `sharedAs` says why they may get a link to shared notes. It is null for someone who may get only published ones, or no email. */
type Emailed = { email: string; hasOldLink: boolean; sharedAs: 'guest' | 'subscriber' | null }

/**
 * A row for each address, or only for the given one. While notes are shared, a link from before that doesn't work. A thank-you
 * gets its link when it leaves, which an outage can delay.
 */
export function listEmailed(tx: Tx, eventId: string, email?: string): Promise<Emailed[]> {
  const isWanted = email === undefined ? Prisma.sql`true` : Prisma.sql`"email" = ${email}`

  return tx.$queryRaw`
    SELECT "email", (max("at") < (SELECT "sharedAt" FROM "Notes" WHERE "eventId" = ${eventId}::uuid)) IS TRUE AS "hasOldLink",
           min("as") FILTER (WHERE "id" IN (SELECT "id" FROM ${recipients}
             WHERE "eventId" = ${eventId}::uuid AND "reason" IN ('guest', 'added') AND ${isWanted})) AS "sharedAs"
      FROM (SELECT p."email", r."id", 'guest' AS "as", greatest(r."thankedAt", (
                     SELECT max(CASE WHEN mail_is_waiting(m) THEN 'infinity' ELSE m."sentAt" END) FROM "OutgoingMail" m
                      WHERE m."recipient" = p."email" AND m."kind" = 'event-thanks' AND m."payload"->>'rsvpId' = r."id"::text)) AS "at"
              FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId" WHERE r."eventId" = ${eventId}::uuid AND r."thankedAt" IS NOT NULL
            UNION ALL
            SELECT "email", "id", 'subscriber', "sentAt" FROM "NotesRequest" WHERE "eventId" = ${eventId}::uuid AND "sentAt" IS NOT NULL) sent
     WHERE ${isWanted} GROUP BY "email"`
}

const isDueNewLink = ({ hasOldLink, sharedAs }: Emailed) => hasOldLink && sharedAs !== null

/** Marks those who are due the new link as emailed now, and returns their addresses. The caller has locked the event. */
export async function markNewLinkSent(tx: Tx, eventId: string): Promise<string[]> {
  const emails = (await listEmailed(tx, eventId)).filter(isDueNewLink).map(({ email }) => email)
  const now = await readDatabaseTime(tx)

  const email = { in: emails }
  await tx.rsvp.updateMany({
    where: { eventId, person: { email }, thankedAt: { not: null } },
    data: { thankedAt: now },
  })
  await tx.notesRequest.updateMany({ where: { eventId, email, sentAt: { not: null } }, data: { sentAt: now } })
  return emails
}

export type EmailedCounts = {
  /** How many people were emailed a link that works. */
  sent: number
  /** How many emails wait for the daily limit. */
  held: number
  /** How many people were emailed only a link that has ended, and how many of them can get the new one. */
  withOldLink: number
  dueNewLink: number
}

export async function countEmailedNotes(eventId: string): Promise<EmailedCounts> {
  const emailed = await listEmailed(db(), eventId)
  const withOldLink = emailed.filter(({ hasOldLink }) => hasOldLink).length

  const [{ held }] = await db().$queryRaw<[{ held: number }]>`
    SELECT count(*)::int AS "held" FROM "OutgoingMail" m WHERE mail_waits_for_limit(m) AND (
      m."payload"->>'requestId' IN (SELECT "id"::text FROM "NotesRequest" WHERE "eventId" = ${eventId}::uuid AND "sentAt" IS NOT NULL)
      OR m."kind" = 'notes-link' AND (m."payload"->>'eventId', (m."payload"->>'sharedAt')::timestamptz) IN (
        SELECT "eventId"::text, "sharedAt" FROM "Notes" WHERE "eventId" = ${eventId}::uuid))`

  const sent = Math.max(0, emailed.length - withOldLink - held)
  return { sent, held, withOldLink, dueNewLink: emailed.filter(isDueNewLink).length }
}
