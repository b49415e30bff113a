import { stoppedEmailsSql } from '#domains/events/store-stopped-series'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import {
  type PendingNotesEmails,
  type Recipient,
  type Recipients,
  recipientCountsOf,
  subscriberOfferOf,
} from './rules.ts'
import {
  hadSeatOrCame,
  hasGotNotesSql,
  isDueRequestedNotes,
  isInThanksWindow,
  sendsThanks,
  unthanked,
} from './store.ts'
import { notesAreQueued, waitsUntil } from './store-schedule.ts'

// Who is still to get an event's notes by email, and who could be added.

/** SQL: whether this address is a subscriber's who may get the notes of event `e` unasked. The switches for thank-yous apply. */
export const acceptsNotesSql = (email: Prisma.Sql): Prisma.Sql => Prisma.sql`(${sendsThanks}
  AND EXISTS (SELECT FROM "Subscription" s WHERE s."email" = ${email} AND s."endedAt" IS NULL)
  AND NOT EXISTS (SELECT FROM "Person" p WHERE p."email" = ${email} AND (p."removedAt" IS NOT NULL OR NOT p."wantsReminders"))
  AND ${email} NOT IN ${stoppedEmailsSql(Prisma.sql`e."id"`)})`

/** SQL: rows of an address and one of its `Reason`s. */
const reasonsSql = (eventId: string) => Prisma.sql`(
  SELECT p."email", CASE WHEN ${hadSeatOrCame} THEN 'guest' ELSE 'waitlist' END AS "reason" FROM ${unthanked(eventId)}
  UNION SELECT q."email", CASE WHEN q."afterNo" THEN 'declined' ELSE 'asked' END FROM "NotesRequest" q
   WHERE q."eventId" = ${eventId}::uuid AND ${isDueRequestedNotes}
  UNION SELECT q."email", 'added' FROM "NotesRequest" q
   WHERE q."eventId" = ${eventId}::uuid AND q."byOrganizer" AND q."sentAt" IS NULL
  UNION SELECT s."email", 'subscriber' FROM "Subscription" s WHERE s."endedAt" IS NULL)`

export async function readRecipients(tx: Tx, eventId: string): Promise<Recipients> {
  const address = Prisma.sql`x."email"`
  const people = await tx.$queryRaw<Recipient[]>`
    SELECT x."email", x."reasons", ${acceptsNotesSql(address)} AND NOT ${hasGotNotesSql(Prisma.sql`e."id"`, address)} AS "mayBeAdded"
      FROM (SELECT "email", array_agg("reason") AS "reasons" FROM ${reasonsSql(eventId)} given GROUP BY "email") x, "Event" e
     WHERE e."id" = ${eventId}::uuid`

  const [event] = await tx.$queryRaw<Omit<Recipients, 'people'>[]>`
    SELECT event_has_published_notes(e."id") AS "isPublished", ${isInThanksWindow} AS "isRecent" FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  return { isPublished: false, isRecent: false, ...event, people }
}

export async function readNotesEmailBacklog(eventId: string): Promise<PendingNotesEmails | null> {
  const [times] = await db().$queryRaw<Pick<PendingNotesEmails, 'isQueued' | 'waitsUntil'>[]>`
    SELECT ${notesAreQueued} AS "isQueued", ${waitsUntil} AS "waitsUntil" FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  if (!times) return null

  const recipients = await readRecipients(db(), eventId)
  return { ...times, ...recipientCountsOf(recipients), offer: subscriberOfferOf(recipients) }
}
