import { Prisma } from '#lib/db/generated/client'

/** The alias of the SQL table "Rsvp" in a query. */
type Alias = 'r' | 'q' | 'mine'

/** The SQL version of `guestState`, for the RSVP with this alias. It yields null if an outer join found no RSVP. */
export function guestStateSql(alias: Alias): Prisma.Sql {
  const r = Prisma.raw(alias)
  return Prisma.sql`CASE ${r}."status"
    WHEN 'going' THEN 'going'
    WHEN 'waitlisted' THEN CASE
      WHEN ${r}."awaitsApproval" THEN 'to-approve'
      WHEN ${r}."offeredUntil" IS NOT NULL THEN 'offered' ELSE 'waitlisted' END
    WHEN 'cancelled' THEN CASE
      WHEN (SELECT b."removedAt" FROM "Person" b WHERE b."id" = ${r}."personId") IS NOT NULL THEN 'blocked'
      WHEN ${r}."cancelledFrom" IS NOT NULL THEN 'cancelled'
      WHEN ${r}."awaitsApproval" THEN 'declined' ELSE 'removed' END
    END`
}

// The two conditions below test the columns directly, not the derived state, so that counts use the status index.

/** The SQL version of `isOnWaitlist`, for the RSVP with this alias. */
export function onWaitlistSql(alias: Alias): Prisma.Sql {
  return Prisma.raw(`(${alias}."status" = 'waitlisted' AND NOT ${alias}."awaitsApproval")`)
}

export function awaitsApprovalSql(alias: Alias): Prisma.Sql {
  return Prisma.raw(`(${alias}."status" = 'waitlisted' AND ${alias}."awaitsApproval")`)
}

/** The same for the RSVP `r`. It is a constant, since other domains may call only a store's functions that take `tx`. */
export const rsvpAwaitsApprovalSql: Prisma.Sql = awaitsApprovalSql('r')

/** SQL for who can't make it to which event, and since when. An RSVP takes precedence over the answer to an invitation. */
export const cantMakeItSql = Prisma.sql`(
  SELECT i."eventId", i."email", coalesce(nullif(p."name", ''), nullif(s."name", '')) AS "name", i."declinedAt" AS "since"
    FROM "Invitation" i LEFT JOIN "Person" p ON p."email" = i."email" LEFT JOIN "Subscription" s ON s."email" = i."email"
   WHERE i."declinedAt" IS NOT NULL AND p."removedAt" IS NULL
     AND NOT EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = i."eventId" AND r."personId" = p."id")
  UNION ALL
  SELECT r."eventId", p."email", nullif(p."name", ''), coalesce(r."cancelledAt", r."createdAt")
    FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId" WHERE ${guestStateSql('r')} = 'cancelled')`
