import { inviteesSql } from '#domains/events/invitations/store-invitees'
import { hasSavedAnswersSql } from '#domains/events/regulars/store-earlier-answers'
import { hasNotesOrDraftSql } from '#domains/events/store-has-notes-sql'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import type { Dependency, InviteeWithoutRsvp } from './rules-input-types.ts'

/**
 * SQL for imported guests who were asked by email (`m`) to confirm their RSVP, and haven't. They count as invited, but have
 * no `Invitation`: they agreed to nothing, so their address is kept only as long as the request.
 */
const invitedImportedGuests = (eventId: Prisma.Sql) => Prisma.sql`
  "RsvpRequest" q JOIN "OutgoingMail" m ON m."recipient" = q."email" AND m."kind" = 'guest-asked'
     AND m."payload"->>'requestId' = q."id"::text AND m."droppedAt" IS NULL AND m."failedAt" IS NULL
   WHERE q."eventId" = ${eventId} AND q."confirmedAt" IS NULL`

const hasInvitations = Prisma.sql`(EXISTS (SELECT 1 FROM "Invitation" i WHERE i."eventId" = e."id")
  OR EXISTS (SELECT 1 FROM "Announcement" a WHERE a."eventId" = e."id" AND a."finishedAt" IS NULL)
  OR EXISTS (SELECT 1 FROM ${invitedImportedGuests(Prisma.sql`e."id"`)}))`

const hasEmailedGuestsOrRoles = Prisma.sql`(EXISTS (SELECT 1 FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId" WHERE r."eventId" = e."id"
    AND (NOT r."invitationDue" OR r."sequence" >= 0 OR ${hasSavedAnswersSql('r')} OR EXISTS (
      SELECT 1 FROM "OutgoingMail" m WHERE m."recipient" = p."email" AND strpos(m."payload"::text, r."id"::text) > 0)))
  OR EXISTS (SELECT 1 FROM "RsvpRequest" r WHERE r."eventId" = e."id")
  OR EXISTS (SELECT 1 FROM "EventModerator" m WHERE m."eventId" = e."id")
  OR EXISTS (SELECT 1 FROM "EventRole" o WHERE o."eventId" = e."id")
  OR EXISTS (SELECT 1 FROM "ModeratorInvitation" i WHERE i."eventId" = e."id"))`

/**
 * The day of a series' last upcoming event that someone was emailed about; empty if there is none. An organizer's own calendar
 * invite doesn't count: it follows a Skip within minutes, so Restore could never undo one.
 */
export async function findLastEmailedDay(tx: Tx, seriesId: string, now: Date): Promise<string> {
  const [{ day }] = await tx.$queryRaw<[{ day: string | null }]>`
    SELECT max(e."date") AS "day" FROM "Event" e
     WHERE e."seriesId" = ${seriesId}::uuid AND e."startsAt" > ${now} AND (${hasInvitations} OR ${hasEmailedGuestsOrRoles}
        OR EXISTS (SELECT 1 FROM "GuestMessage" g WHERE g."eventId" = e."id" AND g."mailed" > 0))`
  return day ?? ''
}

/**
 * The kinds of records that depend on each of these events, by event id. Merely joining the board doesn't count, nor
 * does the automatic RSVP of a regular who wasn't emailed yet.
 */
export async function readDependentRecordKinds(
  tx: Tx,
  eventIds: readonly string[],
): Promise<ReadonlyMap<string, Dependency[]>> {
  const rows = await tx.$queryRaw<{ id: string; ties: Dependency[] }[]>`
    SELECT e."id", array_remove(ARRAY[
      CASE WHEN e."overAt" > clock_timestamp() AND ${hasInvitations} THEN 'invitations' END,
      CASE WHEN EXISTS (SELECT 1 FROM "Topic" t WHERE t."boardId" = e."id")
        OR ${hasNotesOrDraftSql} THEN 'writing' END,
      CASE WHEN ${hasEmailedGuestsOrRoles}
        OR EXISTS (SELECT 1 FROM "GuestMessage" g WHERE g."eventId" = e."id")
        OR EXISTS (SELECT 1 FROM "Offer" f WHERE f."eventId" = e."id")
        OR EXISTS (SELECT 1 FROM "Line" l WHERE l."boardId" = e."id") THEN 'people' END], NULL) AS "ties"
      FROM "Event" e WHERE e."id" = ANY (${[...eventIds]}::uuid[])`
  return new Map(rows.map(({ id, ties }) => [id, ties]))
}

/**
 * The people who were invited to an event and have no RSVP, except unsubscribed and blocked ones. An `Invitation` takes
 * precedence over an imported guest's request. `only` limits the result to one email address.
 */
export async function listInviteesWithoutRsvp(tx: Tx, eventId: string, only?: string): Promise<InviteeWithoutRsvp[]> {
  const event = Prisma.sql`${eventId}::uuid`
  return tx.$queryRaw`
    SELECT i."id", i."email", coalesce(nullif(p."name", ''), nullif(i."name", '')) AS "name", i."askedFrom", i."isSubscriber", i."getsNoEmails"
      FROM (
        SELECT DISTINCT ON ("email") * FROM (
          SELECT v."id", v."email", v."name", NULL AS "askedFrom", v."isSubscriber", v."getsNoEmails"
            FROM ${inviteesSql(eventId)} v
          UNION ALL
          SELECT q."id", q."email", q."name", m."payload"->>'source', false, false
            FROM ${invitedImportedGuests(event)} AND NOT has_unsubscribed(q."email") AND NOT mail_waits_for_limit(m)
        ) invitation ${only ? Prisma.sql`WHERE "email" = ${only}` : Prisma.empty} ORDER BY "email", "askedFrom" NULLS FIRST
      ) i LEFT JOIN "Person" p ON p."email" = i."email"
     WHERE p."removedAt" IS NULL AND NOT EXISTS (SELECT 1 FROM "Rsvp" r WHERE r."eventId" = ${event} AND r."personId" = p."id")
     ORDER BY "name", i."email"`
}
