import type { Tx } from '#lib/db/client'
import type { Event, NotesRequest } from '#lib/db/generated/client'
import { newId } from '#lib/ids'

/** Creates an unconfirmed request and returns its id. */
export async function createRequest(
  tx: Tx,
  request: Pick<NotesRequest, 'eventId' | 'email' | 'subscribe'>,
): Promise<string> {
  const id = newId()
  await tx.notesRequest.create({ data: { id, ...request } })
  return id
}

/** A request with its event. */
export type FoundRequest = NotesRequest & { event: Event }

/** A request for notes, with its event. Null if it was deleted. */
export async function findRequest(tx: Tx, id: string): Promise<FoundRequest | null> {
  return tx.notesRequest.findUnique({ where: { id }, include: { event: true } })
}

/** Confirms a request. False if it was confirmed before, or has been deleted. */
export async function confirmRequest(tx: Tx, id: string, now: Date): Promise<boolean> {
  const { count } = await tx.notesRequest.updateMany({ where: { id, confirmedAt: null }, data: { confirmedAt: now } })
  return count > 0
}

/**
 * Marks the confirmed requests for published notes as sent, and returns one per email address to send to. Each address
 * gets the notes once, so this skips guests who got the thank-you email and requests that were already served.
 */
export async function claimDueRequests(tx: Tx, eventId: string): Promise<{ requestId: string; email: string }[]> {
  return tx.$queryRaw`
    WITH due AS (
      UPDATE "NotesRequest" q SET "sentAt" = clock_timestamp()
        FROM "Event" e JOIN "Notes" n ON n."eventId" = e."id"
       WHERE q."eventId" = ${eventId}::uuid AND e."id" = q."eventId" AND e."status" = 'published'
         AND n."status" = 'published' AND q."confirmedAt" IS NOT NULL AND q."sentAt" IS NULL
      RETURNING q."id", q."email")
    SELECT DISTINCT ON (due."email") due."id" AS "requestId", due."email"
      FROM due LEFT JOIN "Person" p ON p."email" = due."email"
      LEFT JOIN "Rsvp" r ON r."personId" = p."id" AND r."eventId" = ${eventId}::uuid
     WHERE p."removedAt" IS NULL AND r."thankedAt" IS NULL
       AND NOT EXISTS (SELECT FROM "NotesRequest" sent
         WHERE sent."eventId" = ${eventId}::uuid AND sent."email" = due."email" AND sent."sentAt" IS NOT NULL)
     ORDER BY due."email"`
}

/** Whether this email address requested an event's notes and received them before this time. */
export async function wereNotesSentBefore(
  tx: Tx,
  to: Pick<NotesRequest, 'eventId' | 'email'>,
  time: Date,
): Promise<boolean> {
  return (await tx.notesRequest.count({ where: { ...to, sentAt: { lt: time } } })) > 0
}

/** Marks requests as unsent again, because the notes were unpublished. They are sent at the next publication. */
export async function markRequestsUnsent(
  tx: Tx,
  { eventId, email }: Pick<NotesRequest, 'eventId' | 'email'>,
): Promise<void> {
  await tx.notesRequest.updateMany({ where: { eventId, email }, data: { sentAt: null } })
}

/** The id of an event's series; null if it has none. */
export async function findSeriesId(tx: Tx, eventId: string): Promise<string | null> {
  return (await tx.event.findUnique({ where: { id: eventId }, select: { seriesId: true } }))?.seriesId ?? null
}
