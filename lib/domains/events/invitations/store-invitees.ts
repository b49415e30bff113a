import { eventOrganizersSql } from '#domains/events/roles/store-organizers'
import { cantMakeItSql } from '#domains/events/store-guest-state-sql'
import { stoppedEmailsSql } from '#domains/events/store-stopped-series'
import { personMatchesSql } from '#domains/search/store'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { alphabeticalSql } from '#lib/db/site-language'
import { type PagePosition, pageOf } from '#lib/paging'

// The table `Invitation`: who was invited to an event, and what they answered.

/** Who gets an invitation. `id` is a subscription's id, or a person's id. */
export type Recipient = { id: string; email: string }

export type Invitee = Recipient & {
  name: string | null
  /** False for a guest whom a thank-you of release 0.6.0 invited. They hear of changes, and are asked for no answer. */
  isSubscriber: boolean
  hasRole: boolean
  isUnanswered: boolean
  /** Whether they pressed “Can’t make it”, and have neither an RSVP nor a role. */
  getsNoEmails: boolean
}

/** SQL for the addresses of an event's organizers, moderators and other people with a role. */
export const roleHoldersSql = (eventId: string | null): Prisma.Sql => Prisma.sql`(
  SELECT "email" FROM ${eventOrganizersSql} g WHERE "eventId" = ${eventId}::uuid
  UNION SELECT "email" FROM "ModeratorInvitation" WHERE "eventId" = ${eventId}::uuid
  UNION SELECT "email" FROM "Person" WHERE "id" IN (
    SELECT "personId" FROM "EventModerator" WHERE "eventId" = ${eventId}::uuid
    UNION SELECT "personId" FROM "EventRole" WHERE "eventId" = ${eventId}::uuid))`

/** SQL for the addresses of those with a seat, a place on the waitlist or a role. Everyone else is on “the list”. */
export const guestsAndRoleHoldersSql = (eventId: string | null): Prisma.Sql => Prisma.sql`(
  SELECT p."email" FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
   WHERE r."eventId" = ${eventId}::uuid AND r."status" <> 'cancelled'
  UNION ${roleHoldersSql(eventId)})`

/** SQL: whether email `m` still waits, and will be the first to tell its recipient of the event. */
const isWaitingInvitation = (eventId: string | null) => Prisma.sql`(m."kind" = 'event-announced'
  AND mail_waits_for_limit(m) AND m."payload"->>'eventId' = ${eventId}::text AND m."payload"->>'isFirst' = 'true')`

/** SQL: whether the person of invitation `i` has heard of the event. */
const hasHeardOf = (eventId: string | null) => Prisma.sql`(i."declinedAt" IS NOT NULL
  OR NOT EXISTS (SELECT FROM "OutgoingMail" m WHERE m."recipient" = i."email" AND ${isWaitingInvitation(eventId)}))`

/**
 * SQL for an event's invited people, as rows of `Invitee`. It leaves out those whose invitation still waits, and those
 * who have unsubscribed, stopped its series or were blocked since.
 */
export const inviteesSql = (eventId: string | null): Prisma.Sql => Prisma.sql`(
  SELECT coalesce(s."id", p."id") AS "id", i."email", coalesce(nullif(p."name", ''), nullif(s."name", '')) AS "name",
         s."id" IS NOT NULL AS "isSubscriber", h."email" IS NOT NULL AS "hasRole",
         r."id" IS NULL AND h."email" IS NULL AND i."declinedAt" IS NULL AND s."id" IS NOT NULL AS "isUnanswered",
         r."id" IS NULL AND h."email" IS NULL AND i."declinedAt" IS NOT NULL AS "getsNoEmails"
    FROM "Invitation" i
    LEFT JOIN "Subscription" s ON s."email" = i."email"
    LEFT JOIN "Person" p ON p."email" = i."email"
    LEFT JOIN "Rsvp" r ON r."eventId" = i."eventId" AND r."personId" = p."id"
    LEFT JOIN ${roleHoldersSql(eventId)} h ON h."email" = i."email"
   WHERE i."eventId" = ${eventId}::uuid AND p."removedAt" IS NULL AND i."email" NOT IN ${stoppedEmailsSql(eventId)}
     AND ${hasHeardOf(eventId)}
     AND CASE WHEN s."id" IS NULL THEN p."id" IS NOT NULL AND NOT has_unsubscribed(i."email") ELSE s."endedAt" IS NULL END)`

export async function findInvitee(tx: Tx, eventId: string, email: string): Promise<Invitee | null> {
  const [invitee] = await tx.$queryRaw<Invitee[]>`SELECT * FROM ${inviteesSql(eventId)} v WHERE v."email" = ${email}`
  return invitee ?? null
}

export type InvitationAnswer = 'declined' | 'unanswered'

/** SQL for the names and addresses of those who can't make it, or who haven't answered. */
const groupSql = (eventId: string, answer: InvitationAnswer) =>
  answer === 'declined'
    ? Prisma.sql`(SELECT "name", "email" FROM ${cantMakeItSql} c WHERE "eventId" = ${eventId}::uuid)`
    : Prisma.sql`(SELECT "name", "email" FROM ${inviteesSql(eventId)} v WHERE "isUnanswered")`

/** `hasRsvp` is true for someone who said no by canceling their RSVP. */
type ListedInvitee = Pick<Invitee, 'name' | 'email'> & { hasRsvp: boolean }

export type InviteesPage = PagePosition & { people: ListedInvitee[]; found: number }

const pageSize = 50

/** A page of those who gave this answer, by name. A page number that is too high returns the last page. */
export async function listByAnswer(
  tx: Tx,
  eventId: string,
  answer: InvitationAnswer,
  { search, page: wanted }: { search: string; page: number },
): Promise<InviteesPage> {
  const matches = Prisma.sql`${groupSql(eventId, answer)} g WHERE ${personMatchesSql(Prisma.sql`g`, search)}`

  const [{ found }] = await tx.$queryRaw<[{ found: number }]>`SELECT count(*)::int AS "found" FROM ${matches}`
  const { page, pages, offset } = pageOf(found, wanted, pageSize)

  const people = await tx.$queryRaw<ListedInvitee[]>`
    SELECT g.*, EXISTS (SELECT FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
                         WHERE r."eventId" = ${eventId}::uuid AND p."email" = g."email") AS "hasRsvp"
      FROM ${matches} ORDER BY ${alphabeticalSql('coalesce(g."name", g."email")')}, g."email"
     LIMIT ${pageSize} OFFSET ${offset}`
  return { people, page, pages, found }
}

export type InviteeCounts = Record<'invited' | InvitationAnswer, number>

export async function countInvitees(tx: Tx, eventId: string): Promise<InviteeCounts> {
  const [counts] = await tx.$queryRaw<[InviteeCounts]>`
    SELECT (SELECT count(*)::int FROM "Invitation" i WHERE "eventId" = ${eventId}::uuid AND ${hasHeardOf(eventId)}) AS "invited",
           (SELECT count(*)::int FROM ${groupSql(eventId, 'declined')} g) AS "declined",
           (SELECT count(*)::int FROM ${groupSql(eventId, 'unanswered')} g) AS "unanswered"`
  return counts
}

/**
 * Records that another email invites someone, so an invitation that still waits is no longer their first. Idempotent.
 * The locks keep it from storing an address that is being deleted or changed.
 */
export async function recordInvitation(tx: Tx, eventId: string, { id, email }: Recipient): Promise<void> {
  await tx.$executeRaw`
    WITH no_longer_first AS (
      UPDATE "OutgoingMail" m SET "payload" = m."payload" || '{"isFirst": false}'
       WHERE m."recipient" = ${email} AND ${isWaitingInvitation(eventId)})
    INSERT INTO "Invitation" ("eventId", "email") SELECT ${eventId}::uuid, ${email}
     WHERE EXISTS (SELECT FROM "Person" WHERE "id" = ${id}::uuid AND "email" = ${email} FOR KEY SHARE)
        OR EXISTS (SELECT FROM "Subscription" WHERE "id" = ${id}::uuid AND "email" = ${email} FOR KEY SHARE)
    ON CONFLICT DO NOTHING`
}
