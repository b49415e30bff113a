import type { Tx } from '../../db/client.ts'
import { Prisma } from '../../db/generated/client.ts'
import { walkIns } from './store-walk-ins.ts'

// Who came to an event, for every count, list and audience. There are three records of that: check-ins, personal links to the
// call, and the board. They overlap, and names are never matched.

/** The participant `a` took part on the board, and no moderator removed them. People who deleted their data have no name. */
const attendedOnBoard = Prisma.sql`a."attended" AND (a."removedAt" IS NULL OR a."personId" IS NULL AND a."name" = '')`

/**
 * In SQL: the people with an account who are known to have come, as rows of `eventId` and `personId`. Under the Chatham House Rule,
 * someone who never opened the board is left out, since only their topic could have put them here.
 */
export const knownVisits: Prisma.Sql = Prisma.sql`(
  SELECT c."eventId", c."personId" FROM "Rsvp" c WHERE c."cameAt" IS NOT NULL
  UNION ALL
  SELECT a."boardId", a."personId" FROM "Participant" a JOIN "Event" held ON held."id" = a."boardId"
   WHERE ${attendedOnBoard} AND a."personId" IS NOT NULL AND (a."listed" OR NOT held."chathamHouse"))`

/** In SQL: the guest with the RSVP `r` is known to have come. */
export const guestCame: Prisma.Sql = Prisma.sql`EXISTS (SELECT FROM ${knownVisits} v
  WHERE v."eventId" = r."eventId" AND v."personId" = r."personId")`

/** In SQL: someone checked guests in at the event `e`. Only then is it known who did not come. */
export const hasCheckIns: Prisma.Sql = Prisma.sql`(EXISTS (SELECT FROM "WalkIn" w WHERE w."eventId" = e."id")
  OR EXISTS (SELECT FROM "Rsvp" c WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL AND NOT c."cameOnline"))`

/** In SQL: the visit `v` adds to the count of the event `e`. With check-ins, people without an RSVP are among the walk-ins. */
export const addsToCount: Prisma.Sql = Prisma.sql`(NOT ${hasCheckIns}
  OR EXISTS (SELECT FROM "Rsvp" c WHERE c."eventId" = e."id" AND c."personId" = v."personId"))`

const onBoard = Prisma.sql`(SELECT count(*) FROM "Participant" a WHERE a."boardId" = e."id" AND ${attendedOnBoard})`

const byCheckInOrLink = Prisma.sql`((SELECT coalesce(sum(1 + c."plusOnes"), 0) FROM "Rsvp" c
  WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL) + ${walkIns})`

/** In SQL: anyone is recorded as having come to the event `e`, or has rated it on the board. */
export const hasAttendance: Prisma.Sql = Prisma.sql`(${byCheckInOrLink} > 0
  OR EXISTS (SELECT FROM "Participant" a WHERE a."boardId" = e."id" AND (a."attended" OR a."rating" IS NOT NULL)))`

const knownPeople = Prisma.sql`(SELECT count(*) FROM (
  SELECT v."personId" FROM ${knownVisits} v WHERE v."eventId" = e."id" AND ${addsToCount}
  UNION
  SELECT c."personId" FROM "Rsvp" c JOIN "Participant" a ON a."boardId" = c."eventId" AND a."id" = c."participantId"
   WHERE c."eventId" = e."id" AND ${attendedOnBoard} AND a."personId" IS NULL AND a."removedAt" IS NULL) known)`

/**
 * In SQL: the records say how many came to the event `e`. A moderator alone on the board says nothing about the others. Nor do the
 * personal links of a hybrid event say anything about the room.
 */
export const isCounted: Prisma.Sql = Prisma.sql`(${hasCheckIns} OR ${onBoard} > 1
  OR e."mode" = 'online' AND EXISTS (SELECT FROM "Rsvp" c WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL))`

/** The largest of three counts. That can be too low, but has no one twice, except a guest with two browsers. */
const byRecords = Prisma.sql`CASE WHEN e."overAt" <= clock_timestamp() AND ${isCounted}
  THEN greatest(${knownPeople}, ${byCheckInOrLink}, ${onBoard})::int END`

/** In SQL: how many people came to the event `e`; null if it is not over, or no one counted. A number in its published notes wins. */
export const peopleWhoCame: Prisma.Sql = Prisma.sql`coalesce(
  (SELECT n."came" FROM "Notes" n WHERE n."eventId" = e."id" AND n."status" = 'published'), ${byRecords})`

/** In SQL: how many came to the event `e` by its records, if they say so only with its board. Otherwise null. */
export const cameWithBoard: Prisma.Sql = Prisma.sql`CASE WHEN ${onBoard} > 0
  AND (${byRecords} > ${byCheckInOrLink} OR NOT ${hasCheckIns}) THEN ${byRecords} END`

/** How many people came to an event, as in `peopleWhoCame`. */
export async function countAttendance(tx: Tx, eventId: string): Promise<number | null> {
  const [row] = await tx.$queryRaw<{ came: number | null }[]>`
    SELECT ${peopleWhoCame} AS "came" FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  return row?.came ?? null
}

/** Whether the guest with this RSVP is known to have come. */
export async function hasCome(tx: Tx, rsvpId: string): Promise<boolean> {
  return (
    (await tx.$queryRaw<unknown[]>`SELECT 1 FROM "Rsvp" r WHERE r."id" = ${rsvpId}::uuid AND ${guestCame}`).length > 0
  )
}

/** Records that the guest with this RSVP and a guest on its board use the same browser. The first such guest counts. */
export async function linkParticipant(tx: Tx, rsvpId: string, participantId: string): Promise<void> {
  await tx.rsvp.updateMany({ where: { id: rsvpId, participantId: null }, data: { participantId } })
}
