import type { Tx } from '#lib/db/client'
import { prepared } from '#lib/db/prepared-statements'
import { reasonsForEmail } from './rules.ts'
import { recipients } from './store.ts'
import { sharedOrPublishedNotesMayBeEmailed } from './store-schedule.ts'

// Subscribers whom an organizer adds to the recipients of an event's notes. Each is a `NotesRequest` with `byOrganizer`, so that
// an address gets the notes only once. A trigger in prisma/sql/notes-sharing.sql removes them if the notes become private.

/** Adds the subscribers who would get no email, and returns how many. The caller has locked the event, and saved the notes. */
export async function addSubscribers(tx: Tx, eventId: string): Promise<number> {
  const isPublished = (await tx.notes.count({ where: { eventId, status: 'published' } })) > 0

  // The lock keeps this from storing an address that is being deleted or changed.
  return tx.$executeRaw`
    INSERT INTO "NotesRequest" ("id", "eventId", "email", "byOrganizer", "confirmedAt")
    SELECT gen_random_uuid(), ${eventId}::uuid, "email", true, clock_timestamp() FROM "Subscription"
     WHERE "email" = ANY(ARRAY(
       SELECT "email" FROM ${recipients} WHERE "eventId" = ${eventId}::uuid AND "isDue"
        GROUP BY "email" HAVING bool_or("reason" = 'addable') AND every("reason" <> ALL(${reasonsForEmail(isPublished)}::text[]))))
       FOR KEY SHARE`
}

/**
 * Once the emails may leave: marks the added subscribers as emailed, and returns them. Those who no longer take the email, or
 * have got the notes in another way, are removed.
 */
export async function markAddedSubscribersSent(
  tx: Tx,
  eventId: string,
): Promise<{ requestId: string; email: string }[]> {
  return tx.$queryRaw`
    WITH added AS (
      SELECT q."id", q."id" IN (SELECT "id" FROM ${recipients} WHERE "eventId" = ${eventId}::uuid AND "isDue" AND "reason" = 'added') AS "isDue"
        FROM "NotesRequest" q JOIN "Event" e ON e."id" = q."eventId"
       WHERE e."id" = ${eventId}::uuid AND q."byOrganizer" AND q."sentAt" IS NULL
         AND e."overAt" <= clock_timestamp() AND ${sharedOrPublishedNotesMayBeEmailed}
       ORDER BY q."id" FOR UPDATE OF q),
    removed AS (DELETE FROM "NotesRequest" WHERE "id" IN (SELECT "id" FROM added WHERE NOT "isDue"))
    UPDATE "NotesRequest" SET "sentAt" = clock_timestamp() WHERE "id" IN (SELECT "id" FROM added WHERE "isDue")
    RETURNING "id" AS "requestId", "email"`
}

/** Whether an added subscriber still takes their email. It may have waited for days because of the daily limit. */
export async function stillAcceptsNotes(tx: Tx, requestId: string): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`
    ${prepared} SELECT 1 FROM ${recipients} WHERE "id" = ${requestId}::uuid AND "reason" = 'added'
       AND "eventId" = (SELECT "eventId" FROM "NotesRequest" WHERE "id" = ${requestId}::uuid)`
  return rows.length > 0
}
