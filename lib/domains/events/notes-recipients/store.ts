import { attendanceCount, guestIsCounted, knownVisits } from '#domains/events/attendance/store'
import { onWaitlistSql } from '#domains/events/store-guest-state-sql'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { thanksWindowMs } from './rules.ts'
import { publishedNotesMayBeEmailed, sharedOrPublishedNotesMayBeEmailed } from './store-schedule.ts'

// The emails with an event's notes to guests, and to those who requested them. prisma/sql/notes-recipients.sql says who is due one.
// A statement that marks a row tests its mark again, since another worker may have set it while the statement waited for the lock.

/** SQL: the rows of `notes_recipients`, each with its `eventId`. Filter by that. */
export const recipients = Prisma.sql`(
  SELECT e."id" AS "eventId", found.* FROM "Event" e,
    LATERAL (SELECT e."overAt" > clock_timestamp() - make_interval(secs => ${thanksWindowMs / 1000}) AS "recent",
      ARRAY(SELECT v."personId" FROM ${knownVisits} v WHERE v."eventId" = e."id") AS "come",
      ARRAY(SELECT r."personId" FROM "Rsvp" r WHERE r."eventId" = e."id" AND ${onWaitlistSql('r')} AND ${guestIsCounted}) AS "letIn",
      ${attendanceCount} IS NOT NULL AS "counted") given,
    notes_recipients(e."id", given."recent", given."come", given."letIn", given."counted") found) recipients`

/** Whether someone gets an event's notes only by asking for them, because they stopped its series and didn't come. */
export async function hasStoppedNotes(tx: Tx, eventId: string, email: string): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`
    ${prepared} SELECT 1 FROM ${recipients} WHERE "eventId" = ${eventId}::uuid AND "email" = ${email} AND "reason" = 'stopped'`
  return rows.length > 0
}

/**
 * Marks up to `limit` guests as thanked by email, and returns them. It waits for locked rows instead of skipping them,
 * because the job runs only once. A skipped guest would get no thank-you email: at most, the email for people who
 * requested the notes.
 */
export async function markNextGuestsThanked(
  tx: Tx,
  eventId: string,
  limit: number,
): Promise<{ rsvpId: string; email: string }[]> {
  return tx.$queryRaw`
    WITH due AS (
      SELECT r."id", p."email" FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId" JOIN "Person" p ON p."id" = r."personId"
       WHERE e."id" = ${eventId}::uuid AND e."overAt" <= clock_timestamp() AND ${sharedOrPublishedNotesMayBeEmailed}
         AND r."thankedAt" IS NULL AND r."id" = ANY(ARRAY(
           SELECT "id" FROM ${recipients} WHERE "eventId" = ${eventId}::uuid AND "isDue"
              AND ("reason" = 'guest' OR "reason" = 'waitlist' AND event_has_published_notes(${eventId}::uuid))))
       ORDER BY r."id" LIMIT ${limit} FOR NO KEY UPDATE OF r)
    UPDATE "Rsvp" r SET "thankedAt" = clock_timestamp() FROM due WHERE r."id" = due."id"
    RETURNING r."id" AS "rsvpId", due."email"`
}

/** Marks an event's due requests as sent if its notes may be emailed, and returns one for each address. */
export async function markDueNotesRequestsSent(
  tx: Tx,
  eventId: string,
): Promise<{ requestId: string; email: string }[]> {
  return tx.$queryRaw`
    WITH due AS (
      UPDATE "NotesRequest" q SET "sentAt" = clock_timestamp()
        FROM "Event" e
       WHERE q."eventId" = ${eventId}::uuid AND e."id" = q."eventId" AND ${publishedNotesMayBeEmailed}
         AND q."sentAt" IS NULL AND q."id" = ANY(ARRAY(
           SELECT "id" FROM ${recipients} WHERE "eventId" = ${eventId}::uuid AND "isDue" AND "reason" IN ('asked', 'declined')))
      RETURNING q."id", q."email", q."afterNo")
    SELECT DISTINCT ON ("email") "id" AS "requestId", "email" FROM due ORDER BY "email", "afterNo"`
}

/** How many people wait for requested notes, by event id, without those who get them in a thank-you. */
export async function countOpenNotesRequests(tx: Tx): Promise<Map<string, number>> {
  const rows = await tx.$queryRaw<{ eventId: string; asked: number }[]>`
    ${prepared} SELECT "eventId", count(*)::int AS "asked" FROM (
      SELECT "eventId" FROM ${recipients}
       WHERE "eventId" = ANY(ARRAY(SELECT DISTINCT "eventId" FROM "NotesRequest" WHERE "sentAt" IS NULL))
         AND "isDue" AND "reason" IN ('asked', 'declined', 'guest', 'waitlist')
       GROUP BY "eventId", "email" HAVING every("reason" IN ('asked', 'declined'))) waiting
     GROUP BY "eventId"`
  return new Map(rows.map(({ eventId, asked }) => [eventId, asked]))
}

/** Marks a guest as not thanked, because their email was dropped. It is sent once the notes may be emailed again. */
export async function markGuestUnthanked(tx: Tx, rsvpId: string): Promise<void> {
  await tx.rsvp.updateMany({ where: { id: rsvpId }, data: { thankedAt: null } })
}
