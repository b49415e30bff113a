import type { Actor } from '#lib/auth/actor'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'

/** SQL for the people who run each upcoming event: the organizer who published it, and the owner of its series. */
export const eventOrganizersSql = Prisma.sql`(
  SELECT DISTINCT e."id" AS "eventId", p."id" AS "personId", p."email"
    FROM "Event" e JOIN "Owner" o ON o."eventId" = e."id" OR o."seriesId" = e."seriesId"
    JOIN "Person" p ON p."id" = o."personId" AND p."role" = 'organizer' AND p."removedAt" IS NULL
   WHERE event_is_published_and_upcoming(e, now()))`

/** SQL for those of `eventOrganizersSql` who have no seat. With a seat, they get the guests' emails instead. */
export const unseatedOrganizersSql = Prisma.sql`(
  SELECT * FROM ${eventOrganizersSql} g WHERE NOT EXISTS (
    SELECT 1 FROM "Rsvp" r WHERE r."eventId" = g."eventId" AND r."personId" = g."personId" AND r."status" = 'going'))`

export async function setEventOwner(tx: Tx, eventId: string, actor: Actor | null): Promise<void> {
  if (actor?.kind !== 'member') return
  const personId = actor.id
  await tx.owner.upsert({ where: { eventId }, create: { id: newId(), eventId, personId }, update: { personId } })
}

/** Makes the actor the owner of a series, unless another organizer is. An imported series has no owner at first. */
export async function setSeriesOwnerIfNone(tx: Tx, seriesId: string, actor: Actor): Promise<void> {
  if (actor.kind !== 'member') return
  await tx.owner.deleteMany({ where: { seriesId, person: { isNot: { role: 'organizer', removedAt: null } } } })
  await tx.owner.createMany({ data: [{ id: newId(), seriesId, personId: actor.id }], skipDuplicates: true })
}

export async function listEventOrganizerEmails(tx: Tx, eventId: string): Promise<string[]> {
  const rows = await tx.$queryRaw<
    { email: string }[]
  >`SELECT "email" FROM ${eventOrganizersSql} g WHERE "eventId" = ${eventId}::uuid`
  return rows.map(({ email }) => email)
}

/**
 * Whether this is the first event that the organizer with this address runs. It isn't if they have moderated an earlier
 * board, or own an earlier event. A past one counts only if they were there: a successor owns all dates of a series.
 */
export async function isFirstEventOfOrganizer(tx: Tx, eventId: string, email: string): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM ${eventOrganizersSql} g JOIN "Event" own ON own."id" = g."eventId"
     WHERE g."eventId" = ${eventId}::uuid AND g."email" = ${email}
       AND NOT EXISTS (
         SELECT 1 FROM "Participant" p JOIN "Event" e ON e."id" = p."boardId"
           JOIN "BoardAct" a ON a."boardId" = p."boardId" AND a."by" = p."id" AND a."table" IS NULL
          WHERE p."personId" = g."personId" AND e."startsAt" < own."startsAt")
       AND NOT EXISTS (
         SELECT 1 FROM "Owner" o JOIN "Event" e ON e."id" = o."eventId" OR e."seriesId" = o."seriesId"
          WHERE o."personId" = g."personId" AND e."startsAt" < own."startsAt"
            AND (event_is_published_and_upcoming(e, now())
              OR EXISTS (SELECT 1 FROM "Participant" p WHERE p."boardId" = e."id" AND p."personId" = g."personId")))`
  return rows.length > 0
}
