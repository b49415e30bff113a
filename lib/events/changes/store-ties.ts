import type { Tx } from '../../db/client.ts'
import { Prisma } from '../../db/generated/client.ts'
import type { Invitee, Tie } from './rules-situation.ts'

/** The sent messages to subscribers about an event. They have the button of an invitation, so they count as one. */
const messagesToSubscribers = (eventId: Prisma.Sql) =>
  Prisma.sql`"GuestMessage" g WHERE g."eventId" = ${eventId} AND 'subscribers' = ANY(g."audience") AND g."mailed" > 0`

/** The ties of each of these events. The seat of a regular who has not heard of it yet is none. */
export async function readTies(tx: Tx, eventIds: readonly string[]): Promise<ReadonlyMap<string, Tie[]>> {
  const rows = await tx.$queryRaw<{ id: string; ties: Tie[] }[]>`
    SELECT e."id", array_remove(ARRAY[
      CASE WHEN e."overAt" > clock_timestamp() AND (
           EXISTS (SELECT 1 FROM "Announcement" a WHERE a."eventId" = e."id" AND (a."mailed" > 0 OR a."finishedAt" IS NULL))
        OR EXISTS (SELECT 1 FROM ${messagesToSubscribers(Prisma.sql`e."id"`)})) THEN 'invitations' END,
      CASE WHEN EXISTS (SELECT 1 FROM "Topic" t WHERE t."boardId" = e."id")
        OR EXISTS (SELECT 1 FROM "Notes" n WHERE n."eventId" = e."id") THEN 'writing' END,
      CASE WHEN EXISTS (SELECT 1 FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId" WHERE r."eventId" = e."id"
             AND (NOT r."invitationDue" OR r."sequence" >= 0 OR r."answers" <> '[]' OR EXISTS (
               SELECT 1 FROM "OutgoingMail" m WHERE m."recipient" = p."email" AND strpos(m."payload"::text, r."id"::text) > 0)))
        OR EXISTS (SELECT 1 FROM "GuestMessage" g WHERE g."eventId" = e."id")
        OR EXISTS (SELECT 1 FROM "Offer" f WHERE f."eventId" = e."id")
        OR EXISTS (SELECT 1 FROM "RsvpRequest" r WHERE r."eventId" = e."id")
        OR EXISTS (SELECT 1 FROM "Participant" p WHERE p."boardId" = e."id")
        OR EXISTS (SELECT 1 FROM "EventModerator" m WHERE m."eventId" = e."id")
        OR EXISTS (SELECT 1 FROM "EventRole" o WHERE o."eventId" = e."id")
        OR EXISTS (SELECT 1 FROM "ModeratorInvitation" i WHERE i."eventId" = e."id") THEN 'people' END], NULL) AS "ties"
      FROM "Event" e WHERE e."id" = ANY (${[...eventIds]}::uuid[])`
  return new Map(rows.map(({ id, ties }) => [id, ties]))
}

/**
 * The subscribers who were invited to an event and have not answered. Leaves out those who have unsubscribed or are blocked.
 * @param only - the id of one subscription
 */
export async function listInvited(tx: Tx, eventId: string, only?: string): Promise<Invitee[]> {
  const event = Prisma.sql`${eventId}::uuid`
  return tx.$queryRaw`
    SELECT s."id", s."email", coalesce(nullif(p."name", ''), nullif(s."name", '')) AS "name"
      FROM "Subscription" s LEFT JOIN "Person" p ON p."email" = s."email"
     WHERE s."endedAt" IS NULL AND p."removedAt" IS NULL ${only ? Prisma.sql`AND s."id" = ${only}::uuid` : Prisma.empty}
       AND (${event} = ANY(s."invitedTo") OR s."confirmedAt" <= (
         SELECT max(coalesce(g."finishedAt", 'infinity')) FROM ${messagesToSubscribers(event)}))
       AND NOT EXISTS (SELECT 1 FROM "Rsvp" r WHERE r."eventId" = ${event} AND r."personId" = p."id")
     ORDER BY "name", s."email"`
}
