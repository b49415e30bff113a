import { attendanceCount, guestAttended, guestIsCounted, knownVisits } from '#domains/events/attendance/store'
import { publishedEvents } from '#domains/events/rules-status'
import { onWaitlistSql } from '#domains/events/store-guest-state-sql'
import { stoppedEmailsSql } from '#domains/events/store-stopped-series'
import type { Tx } from '#lib/db/client'
import { type Event, Prisma } from '#lib/db/generated/client'
import { enqueueJob } from '#lib/jobs/queue'
import { thanksWindowMs } from './schema.ts'

const thanksWindow = Prisma.sql`make_interval(secs => ${thanksWindowMs / 1000})`

/**
 * SQL: whether this address has stopped the event's series and didn't come. If no one was counted, everyone with a seat came.
 * The arguments must not use the alias `e`.
 */
const stoppedAndAbsentSql = (eventId: string | Prisma.Sql, email: string | Prisma.Sql) => Prisma.sql`EXISTS (
  SELECT FROM "StoppedSeries" stopped JOIN "Event" e USING ("seriesId")
    LEFT JOIN "Person" reader ON reader."email" = stopped."email"
    LEFT JOIN "Rsvp" seat ON seat."eventId" = e."id" AND seat."personId" = reader."id"
   WHERE e."id" = ${eventId}::uuid AND stopped."email" = ${email}
     AND NOT EXISTS (SELECT FROM ${knownVisits} v WHERE v."eventId" = e."id" AND v."personId" = reader."id")
     AND NOT EXISTS (SELECT FROM "Participant" a WHERE a."boardId" = e."id" AND a."id" = seat."participantId" AND a."attended")
     AND (seat."status" IS DISTINCT FROM 'going' OR ${attendanceCount} IS NOT NULL))`

/** Whether someone gets an event's notes only by asking for them, because they stopped its series and didn't come. */
export async function hasStoppedNotes(tx: Tx, eventId: string, email: string): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`SELECT 1 WHERE ${stoppedAndAbsentSql(eventId, email)}`
  return rows.length > 0
}

/** SQL: whether person `p` is a subscriber who, by RSVP `r`, stayed on the waitlist and didn't come, and still follows the series. */
const waitedInVain = Prisma.sql`(${onWaitlistSql('r')} AND NOT ${guestIsCounted} AND p."removedAt" IS NULL
  AND EXISTS (SELECT FROM "Subscription" s WHERE s."email" = p."email" AND s."endedAt" IS NULL)
  AND p."email" NOT IN ${stoppedEmailsSql(Prisma.sql`r."eventId"`)})`

/** SQL: whether the guest of RSVP `r` had a seat or came. */
export const hadSeatOrCame = Prisma.sql`(r."status" = 'going' OR ${guestAttended} OR ${onWaitlistSql('r')} AND ${guestIsCounted})`

/** SQL: whether event `e` is published, and its organizers haven't turned thank-yous off. */
export const sendsThanks = Prisma.sql`(event_is_published(e)
  AND NOT 'thanks' = ANY(e."mutedReminders") AND NOT EXISTS (SELECT 1 FROM "Site" s WHERE 'thanks' = ANY(s."mutedReminders")))`

/** SQL: whether event `e` is recent enough for thank-yous. */
export const isInThanksWindow = Prisma.sql`e."overAt" > clock_timestamp() - ${thanksWindow}`

// SQL: whether person `p` is still due a thank-you for event `e`: by RSVP `r`, they had a seat, attended, or waited in vain.
// Someone who got the notes as an added subscriber isn't, even if they are checked in afterwards.
const isDueThanks = Prisma.sql`(${hadSeatOrCame} OR ${waitedInVain})
  AND r."thankedAt" IS NULL AND p."removedAt" IS NULL AND p."wantsReminders" AND ${sendsThanks} AND ${isInThanksWindow}
  AND NOT ${stoppedAndAbsentSql(Prisma.sql`r."eventId"`, Prisma.sql`p."email"`)}
  AND NOT EXISTS (SELECT FROM "NotesRequest" added
    WHERE added."eventId" = r."eventId" AND added."email" = p."email" AND added."byOrganizer" AND added."sentAt" IS NOT NULL)`

/** SQL, to follow FROM: the RSVPs `r` and people `p` who are still due the thank-you of event `e`. */
export const unthanked = (eventId: string): Prisma.Sql => Prisma.sql`
  "Rsvp" r JOIN "Event" e ON e."id" = r."eventId" JOIN "Person" p ON p."id" = r."personId"
   WHERE r."eventId" = ${eventId}::uuid AND ${isDueThanks}`

/** SQL: until when the emails with the notes of event `e` wait after publishing or sharing. Null if they don't, or no longer. */
export const waitsUntil = Prisma.sql`(SELECT n."emailsWaitUntil" FROM "Notes" n
  WHERE n."eventId" = e."id" AND n."emailsWaitUntil" > clock_timestamp())`

/** SQL: whether the notes of event `e` are published. */
export const notesArePublished = Prisma.sql`EXISTS (SELECT FROM "Notes" n WHERE n."eventId" = e."id" AND n."status" = 'published')`

/** SQL: whether event `e` is published, its notes are published or shared, and the wait after that is over. */
export const sharedOrPublishedNotesMayBeEmailed = Prisma.sql`(event_is_published(e) AND ${waitsUntil} IS NULL
  AND EXISTS (SELECT FROM "Notes" n WHERE n."eventId" = e."id" AND (n."status" = 'published' OR n."sharedAt" IS NOT NULL)))`

/** SQL: the same, but only for published notes. Anyone can ask for notes or join the waitlist, so that doesn't get them shared ones. */
export const publishedNotesMayBeEmailed = Prisma.sql`(${sharedOrPublishedNotesMayBeEmailed} AND ${notesArePublished})`

export const mayEmailPublishedNotes = (tx: Tx, eventId: string): Promise<boolean> =>
  holdsForEvent(tx, eventId, publishedNotesMayBeEmailed)

export const mayEmailSharedOrPublishedNotes = (tx: Tx, eventId: string): Promise<boolean> =>
  holdsForEvent(tx, eventId, sharedOrPublishedNotesMayBeEmailed)

async function holdsForEvent(tx: Tx, eventId: string, condition: Prisma.Sql): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`SELECT 1 FROM "Event" e WHERE e."id" = ${eventId}::uuid AND ${condition}`
  return rows.length > 0
}

/** What is still ahead of the emails with the notes: the end of the wait, and the later of that and the event's end. */
export async function readNotesEmailTimes(
  tx: Tx,
  eventId: string,
): Promise<{ waitsUntil: Date | null; thanksAt: Date | null }> {
  const [times = { waitsUntil: null, thanksAt: null }] = await tx.$queryRaw<
    { waitsUntil: Date | null; thanksAt: Date | null }[]
  >`
    SELECT ${waitsUntil} AS "waitsUntil",
           greatest(${waitsUntil}, CASE WHEN e."overAt" > clock_timestamp() THEN e."overAt" END) AS "thanksAt"
      FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  return times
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
      SELECT r."id", p."email" FROM ${unthanked(eventId)} AND e."overAt" <= clock_timestamp()
         AND ${sharedOrPublishedNotesMayBeEmailed} AND (${notesArePublished} OR ${hadSeatOrCame})
       ORDER BY r."id" LIMIT ${limit} FOR NO KEY UPDATE OF r)
    UPDATE "Rsvp" r SET "thankedAt" = clock_timestamp() FROM due WHERE r."id" = due."id"
    RETURNING r."id" AS "rsvpId", due."email"`
}

/** SQL: whether any email with the notes of this event has gone to this address. */
export const hasGotNotesSql = (eventId: Prisma.Sql, email: Prisma.Sql): Prisma.Sql => Prisma.sql`(
  EXISTS (SELECT FROM "NotesRequest" sent WHERE sent."eventId" = ${eventId} AND sent."email" = ${email} AND sent."sentAt" IS NOT NULL)
  OR EXISTS (SELECT FROM "Person" p JOIN "Rsvp" r ON r."personId" = p."id"
              WHERE p."email" = ${email} AND r."eventId" = ${eventId} AND r."thankedAt" IS NOT NULL))`

/** SQL: whether request `q` is still due its email. An address gets an event's notes once, by a request or in a thank-you. */
export const isDueRequestedNotes = Prisma.sql`q."confirmedAt" IS NOT NULL AND q."sentAt" IS NULL AND NOT q."byOrganizer"
  AND (NOT q."afterNo" OR EXISTS (SELECT FROM "Subscription" s WHERE s."email" = q."email" AND s."endedAt" IS NULL)
    AND NOT ${stoppedAndAbsentSql(Prisma.sql`q."eventId"`, Prisma.sql`q."email"`)})
  AND NOT ${hasGotNotesSql(Prisma.sql`q."eventId"`, Prisma.sql`q."email"`)}
  AND NOT EXISTS (SELECT FROM "Person" p WHERE p."email" = q."email" AND p."removedAt" IS NOT NULL)`

/** SQL for how many people wait for the requested notes of event `e`, without those who get them in a thank-you. */
export const waitingForNotes = Prisma.sql`(SELECT count(DISTINCT q."email")::int FROM "NotesRequest" q
  WHERE q."eventId" = e."id" AND ${isDueRequestedNotes} AND NOT EXISTS (
    SELECT FROM "Person" p JOIN "Rsvp" r ON r."personId" = p."id" AND r."eventId" = q."eventId" JOIN "Event" e ON e."id" = r."eventId"
     WHERE p."email" = q."email" AND ${isDueThanks}))`

const thanksKeyPrefix = 'thanks:'

/** Schedules the job `thank-guests`, or moves it if it is already queued. Without `runAt`, it runs at once. */
export function enqueueThankYouJob(tx: Tx, eventId: string, runAt: Date | null): Promise<void> {
  return enqueueJob(tx, 'thank-guests', { eventId }, { key: thanksKeyPrefix + eventId, ...(runAt && { runAt }) })
}

/** SQL for whether the email with the notes of the event `e` is scheduled or going out. */
export const notesAreQueued = Prisma.sql`EXISTS (SELECT FROM graphile_worker.jobs j WHERE j."key" = ${thanksKeyPrefix}::text || e."id")`

/** Runs a scheduled `thank-guests` now. If that is too early, the job schedules itself for the right time. */
export async function restartQueuedThankYouJob(tx: Tx, eventId: string): Promise<void> {
  const queued = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Event" e WHERE e."id" = ${eventId}::uuid AND ${notesAreQueued}`
  if (queued.length > 0) await enqueueThankYouJob(tx, eventId, null)
}

/** After a rehearsal: cancels the scheduled thank-you, and lets those who got its notes on request get the real ones. */
export async function resetNotesEmails(tx: Tx, eventId: string): Promise<void> {
  await tx.$executeRaw`SELECT FROM graphile_worker.remove_job(${thanksKeyPrefix + eventId})`
  await tx.notesRequest.deleteMany({ where: { eventId, byOrganizer: true } })
  await tx.notesRequest.updateMany({ where: { eventId }, data: { sentAt: null } })
}

/** How many people have requested notes and not yet received them, by event id. */
export async function countOpenNotesRequests(tx: Tx): Promise<Map<string, number>> {
  const rows = await tx.$queryRaw<{ id: string; asked: number }[]>`
    SELECT e."id", ${waitingForNotes} AS "asked" FROM "Event" e
     WHERE e."id" IN (SELECT "eventId" FROM "NotesRequest" WHERE "sentAt" IS NULL)`
  return new Map(rows.map(({ id, asked }) => [id, asked]))
}

/** Marks a guest as not thanked, because their email was dropped. It is sent once the notes may be emailed again. */
export async function markGuestUnthanked(tx: Tx, rsvpId: string): Promise<void> {
  await tx.rsvp.updateMany({ where: { id: rsvpId }, data: { thankedAt: null } })
}

export async function findGuestForFeedback(tx: Tx, rsvpId: string) {
  return tx.rsvp.findUnique({ where: { id: rsvpId }, include: { person: true, event: true } })
}

/** Whether a guest has rated the event: by link, or on the board, also as a guest in the browser of their seat. */
export async function hasRated(tx: Tx, rsvpId: string): Promise<boolean> {
  const found = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Rsvp" r WHERE r."id" = ${rsvpId}::uuid AND (r."rating" IS NOT NULL OR EXISTS (
      SELECT FROM "Participant" a WHERE a."boardId" = r."eventId" AND a."rating" IS NOT NULL
         AND (a."personId" = r."personId" OR a."id" = r."participantId" AND a."personId" IS NULL)))`
  return found.length > 0
}

export async function saveRating(tx: Tx, rsvpId: string, rating: number): Promise<void> {
  await tx.rsvp.update({ where: { id: rsvpId }, data: { rating } })
}

/** Saves a guest’s comment on the event. A blank one deletes it. */
export async function saveFeedbackComment(tx: Tx, rsvpId: string, text: string): Promise<void> {
  await tx.rsvp.update({ where: { id: rsvpId }, data: { comment: text || null } })
}

/** The distinct comments on an event. Sorted by text, so that their order doesn't reveal who wrote them. */
export async function listFeedbackComments(tx: Tx, eventId: string): Promise<string[]> {
  const where = { eventId, person: { removedAt: null } }
  const rows = await tx.rsvp.groupBy({ by: ['comment'], where, orderBy: { comment: 'asc' } })
  return rows.flatMap(({ comment }) => comment ?? [])
}

/**
 * The next published event of the series, or else of the whole site. `afterId` is the event that just took place. It is
 * left out explicitly, since its start is still in the future if it was held early.
 */
export async function findNextPublishedEvent(tx: Tx, seriesId: string | null, afterId?: string): Promise<Event | null> {
  const among = { ...(seriesId && { seriesId }), ...(afterId && { id: { not: afterId } }) }
  const where = { ...publishedEvents, startsAt: { gt: new Date() }, ...among }
  const next = await tx.event.findFirst({ where, orderBy: { startsAt: 'asc' } })
  return next ?? (seriesId ? findNextPublishedEvent(tx, null, afterId) : null)
}
