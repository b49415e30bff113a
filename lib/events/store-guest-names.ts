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

/** SQL for the people who agreed to be named on an event's page, as a guest, a role holder or a moderator. */
export const agreedToBeNamed = (eventId: string) => Prisma.sql`(
  SELECT "personId" FROM "Rsvp" WHERE "eventId" = ${eventId}::uuid AND "named" AND "status" <> 'cancelled'
  UNION SELECT r."personId" FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId" JOIN "Event" e ON e."id" = r."eventId"
   WHERE e."id" = ${eventId}::uuid AND r."status" <> 'cancelled' AND ${rememberedNameApplies}
  UNION SELECT "personId" FROM "EventRole" WHERE "eventId" = ${eventId}::uuid AND "named"
  UNION SELECT "personId" FROM "EventModerator" WHERE "eventId" = ${eventId}::uuid AND "named")`

/** Whether the site may show the name of the person `p`: they have one, and no organizer hid it or blocked them. */
export const isNameVisible = Prisma.sql`NOT p."nameHidden" AND p."removedAt" IS NULL AND p."name" <> ''`

/** Seated guests who agreed to be named, oldest RSVP first. Empty unless the event is published and not over. */
export async function listPublicGuestNames(eventId: string, limit: number): Promise<string[]> {
  const found = await db().$queryRaw<{ name: string }[]>`
    SELECT p."name" FROM ${agreedToBeNamed(eventId)} n
      JOIN "Rsvp" r ON r."personId" = n."personId" AND r."eventId" = ${eventId}::uuid AND r."status" = 'going'
      JOIN "Event" e ON e."id" = r."eventId" AND event_is_published_and_upcoming(e, clock_timestamp())
      JOIN "Person" p ON p."id" = r."personId"
     WHERE ${isNameVisible} ORDER BY r."queuedAt", r."id" LIMIT ${limit}`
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
