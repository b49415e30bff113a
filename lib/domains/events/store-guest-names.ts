import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { maySeeEmailAddresses } from './policy.ts'

/**
 * SQL: whether the remembered choice of person `p` names them at event `e`, with their RSVP `r`, if any. It is read each time and
 * never copied to an RSVP, because the Chatham House Rule may be turned on after they got their seat. It doesn't apply to a seat
 * that was added at the door: the page would tell a host whose address they typed.
 */
export const rememberedNameApplies = Prisma.sql`p."alwaysNamed" AND NOT e."chathamHouse" AND e."overAt" > now()
  AND r."refusedName" IS NOT TRUE AND r."seatedFrom" IS NULL AND r."doorName" IS NULL`

/**
 * SQL: whether person `p`, with their RSVP `r`, if any, agreed to be named at event `e`, as a guest, a role holder or a moderator.
 * It must not read other RSVPs: with outdated statistics, PostgreSQL would read them again for each guest.
 */
export const agreedToBeNamed = Prisma.sql`(
  (r."status" <> 'cancelled' AND (r."named" OR ${rememberedNameApplies})) IS TRUE
  OR EXISTS (SELECT FROM "EventRole" WHERE "eventId" = e."id" AND "personId" = p."id" AND "named")
  OR EXISTS (SELECT FROM "EventModerator" WHERE "eventId" = e."id" AND "personId" = p."id" AND "named"))`

/** Whether the site may show the name of the person `p`: they have one, and no organizer hid it or blocked them. */
export const isNameVisible = Prisma.sql`NOT p."nameHidden" AND p."removedAt" IS NULL AND p."name" <> ''`

/** Seated guests who agreed to be named, oldest RSVP first. Empty unless the event is published and not over. */
export async function listPublicGuestNames(eventId: string, limit: number): Promise<string[]> {
  const found = await db().$queryRaw<{ name: string }[]>`
    SELECT p."name" FROM "Rsvp" r
      JOIN "Event" e ON e."id" = r."eventId" AND event_is_published_and_upcoming(e, clock_timestamp())
      JOIN "Person" p ON p."id" = r."personId"
     WHERE r."eventId" = ${eventId}::uuid AND r."status" = 'going' AND ${agreedToBeNamed} AND ${isNameVisible}
     ORDER BY r."queuedAt", r."id" LIMIT ${limit}`
  return found.map(({ name }) => name)
}

/** Saves whether a person's name is shown on the event's page, on their RSVP and on all their roles. */
export async function setAgreedToBeNamed(
  tx: Tx,
  where: { eventId: string; personId: string },
  named: boolean,
): Promise<void> {
  await tx.rsvp.updateMany({ where, data: { named, refusedName: !named } })
  await tx.eventRole.updateMany({ where, data: { named } })
  await tx.eventModerator.updateMany({ where, data: { named } })
}

/**
 * SQL that joins the person `p` to the RSVP `r`. Every guest list must get its names this way. For a viewer who may not
 * see email addresses, `p.email` is null and `p.name` is the name typed at check-in, if any. Showing the account's name
 * would let that viewer check in any address to find out who owns it.
 */
export function joinPersonVisibleToViewerSql(viewer: Actor): Prisma.Sql {
  const people = maySeeEmailAddresses(viewer)
    ? Prisma.sql`"Person"`
    : Prisma.sql`LATERAL (SELECT "id", coalesce(r."doorName", "name") AS "name", NULL::text AS "email", "nameHidden", "removedAt"
        FROM "Person")`
  return Prisma.sql`JOIN ${people} p ON p."id" = r."personId"`
}

/** The names of the last eight guests with a seat, whether or not they chose to be named. */
export async function listLatestGuestNames(viewer: Actor, eventId: string): Promise<string[]> {
  const found = await db().$queryRaw<{ name: string }[]>`
    SELECT p."name" FROM "Rsvp" r ${joinPersonVisibleToViewerSql(viewer)}
     WHERE r."eventId" = ${eventId}::uuid AND r."status" = 'going' AND ${isNameVisible} ORDER BY r."queuedAt" DESC, r."id" LIMIT 8`
  return found.map(({ name }) => name)
}

/** The names of guests who have a seat or were checked in: both the account names and the names typed at check-in. */
export async function listSeatedGuestNames(tx: Tx, viewer: Actor, eventId: string): Promise<string[]> {
  const found = await tx.$queryRaw<{ name: string }[]>`
    SELECT n."name" FROM "Rsvp" r ${joinPersonVisibleToViewerSql(viewer)}, unnest(ARRAY[p."name", r."doorName"]) n("name")
     WHERE r."eventId" = ${eventId}::uuid AND (r."status" = 'going' OR r."cameAt" IS NOT NULL) AND n."name" <> ''`
  return found.map(({ name }) => name)
}
