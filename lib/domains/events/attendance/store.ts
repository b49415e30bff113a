import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { alphabeticalSql } from '#lib/db/site-language'
import { walkIns } from './store-walk-ins.ts'

// The definition of attendance for all counts, lists and email audiences. It has three sources: check-ins, personal
// links to the online meeting, and the board. The sources overlap, and people are never matched by name. So a
// member on the board counts twice if the door also counted them as a plus-one, or as a walk-in without an address.

/** SQL: whether the RSVP of participant `a` has the state `removed` or `blocked`. Someone who was declined may still come. */
const rsvpWasRemoved = Prisma.sql`EXISTS (SELECT FROM "Rsvp" ended
  WHERE ended."eventId" = a."boardId" AND ended."personId" = a."personId"
    AND ended."status" = 'cancelled' AND ended."cancelledFrom" IS NULL AND NOT ended."awaitsApproval")`

/** SQL: whether participant `a` took part, and wasn't removed from the board or the event. One who deleted their data still counts. */
const attendedOnBoard = Prisma.sql`a."attended" AND (a."removedAt" IS NULL OR a."personId" IS NULL AND a."name" = '')
  AND NOT ${rsvpWasRemoved}`

/**
 * SQL: rows of `eventId` and `personId` for people with an account who are known to have attended.
 * Under the Chatham House Rule, participants who never opened the board are left out: they joined it only by writing a
 * topic, so listing them would reveal them as authors.
 */
export const knownVisits: Prisma.Sql = Prisma.sql`(
  SELECT c."eventId", c."personId" FROM "Rsvp" c WHERE c."cameAt" IS NOT NULL
  UNION ALL
  SELECT a."boardId", a."personId" FROM "Participant" a JOIN "Event" held ON held."id" = a."boardId"
   WHERE ${attendedOnBoard} AND a."personId" IS NOT NULL AND (a."listed" OR NOT held."chathamHouse"))`

/** SQL: whether the guest with RSVP `r` is known to have attended. */
export const guestAttended: Prisma.Sql = Prisma.sql`EXISTS (SELECT FROM ${knownVisits} v
  WHERE v."eventId" = r."eventId" AND v."personId" = r."personId")`

/** SQL: rows of `personId` and `came`, the number of past events that they are known to have attended. */
export const visitCounts: Prisma.Sql = Prisma.sql`(
  SELECT v."personId", count(DISTINCT v."eventId")::int AS "came" FROM ${knownVisits} v JOIN "Event" e ON e."id" = v."eventId"
   WHERE event_is_published(e) AND e."overAt" <= now() GROUP BY v."personId")`

/** SQL: whether anyone was checked in at event `e`. Only then are no-shows known. */
export const hasCheckIns: Prisma.Sql = Prisma.sql`(EXISTS (SELECT FROM "WalkIn" w WHERE w."eventId" = e."id")
  OR EXISTS (SELECT FROM "Rsvp" c WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL AND NOT c."cameOnline"))`

/**
 * SQL: how many took part on the board of event `e`, with the people who vote on paper. Their number has no date, so it
 * counts only if someone used the board during the event.
 */
const boardAttendance = Prisma.sql`(SELECT
    CASE WHEN count(*) = 0 THEN 0 ELSE count(*) + (SELECT b."paperVoters" FROM "Board" b WHERE b."id" = e."id") END
  FROM "Participant" a WHERE a."boardId" = e."id" AND ${attendedOnBoard})`

/**
 * SQL: how many plus-ones of the RSVP with this alias came. The board says nothing about them, so it takes a check-in.
 * `least` skips a null, which means that all came.
 */
export function plusOnesHereSql(alias: 'r' | 'c'): Prisma.Sql {
  return Prisma.raw(
    `CASE WHEN ${alias}."cameAt" IS NULL THEN 0 ELSE least(${alias}."plusOnesCame", ${alias}."plusOnes") END`,
  )
}

/** SQL: how many came to event `e` without an account. */
const walkInsAndPlusOnes = Prisma.sql`(${walkIns} + (SELECT coalesce(sum(${plusOnesHereSql('c')}), 0) FROM "Rsvp" c
  WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL))`

const attendanceByCheckInOrLink = Prisma.sql`(${walkInsAndPlusOnes}
  + (SELECT count(*) FROM "Rsvp" c WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL))`

/** SQL: whether anyone is recorded as having attended event `e` or an early discussion, or has rated it on the board. */
export const hasAttendance: Prisma.Sql = Prisma.sql`(${attendanceByCheckInOrLink} > 0
  OR EXISTS (SELECT FROM "Participant" a WHERE a."boardId" = e."id" AND (a."attended" OR a."attendedEarly" OR a."rating" IS NOT NULL)))`

const hasDiscussedTopic = Prisma.sql`EXISTS (
  SELECT FROM "Topic" t WHERE t."boardId" = e."id" AND t."status" IN ('discussing', 'discussed'))`

const boardHasDiscussion = Prisma.sql`(EXISTS (SELECT FROM "Line" l WHERE l."boardId" = e."id") OR ${hasDiscussedTopic})`

/** Whether anyone was checked in, at the door or by their link to the call, or a topic was discussed. */
export async function hasCheckInOrDiscussion(tx: Tx, eventId: string): Promise<boolean> {
  const found = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Event" e WHERE e."id" = ${eventId}::uuid AND (${attendanceByCheckInOrLink} > 0 OR ${hasDiscussedTopic})`
  return found.length > 0
}

/** SQL: whether someone joined the call of event `e`, and someone else took part on its board. */
const metAcrossCallAndBoard = Prisma.sql`EXISTS (SELECT FROM "Rsvp" c JOIN "Participant" a ON a."boardId" = c."eventId"
  WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL AND ${attendedOnBoard}
    AND NOT coalesce(a."personId" = c."personId", a."id" = c."participantId", false))`

/**
 * SQL: whether people met at event `e`: someone was checked in, or two people were on the call or the board. One person alone
 * may only have waited, unless they ran a discussion or wrote notes for the room.
 */
export const peopleMet: Prisma.Sql = Prisma.sql`(${hasCheckIns} OR ${attendanceByCheckInOrLink} > 1 OR ${metAcrossCallAndBoard}
  OR ${boardAttendance} > CASE WHEN ${boardHasDiscussion} THEN 0 ELSE 1 END)`

const attendedAsGuest = Prisma.sql`a."attended" AND a."personId" IS NULL AND a."removedAt" IS NULL`

const knownAttendeeCount = Prisma.sql`(SELECT count(*) FROM (
  SELECT v."personId" FROM ${knownVisits} v WHERE v."eventId" = e."id"
  UNION
  SELECT c."personId" FROM "Rsvp" c JOIN "Participant" a ON a."boardId" = c."eventId" AND a."id" = c."participantId"
   WHERE c."eventId" = e."id" AND ${attendedAsGuest}) known)`

/**
 * SQL: whether the attendance of event `e` can be counted. That takes a check-in, two or more people on the board, or a
 * used personal link and a second person at an online event. At a hybrid event, such links would miss the people in the room.
 */
export const isAttendanceKnown: Prisma.Sql = Prisma.sql`(${hasCheckIns} OR ${boardAttendance} > 1
  OR e."mode" = 'online' AND EXISTS (SELECT FROM "Rsvp" c WHERE c."eventId" = e."id" AND c."cameAt" IS NOT NULL)
    AND ${knownAttendeeCount} + ${walkInsAndPlusOnes} > 1)`

/**
 * SQL: the attendance of event `e` so far. Guests who gave the board only a name may be the people at the door, so the
 * larger count wins instead of a sum. An arrival lowers neither.
 */
const attendanceSoFar = Prisma.sql`CASE WHEN ${isAttendanceKnown}
  THEN greatest(${knownAttendeeCount} + ${walkInsAndPlusOnes}, ${boardAttendance})::int END`

const recordedAttendance = Prisma.sql`CASE WHEN e."overAt" <= clock_timestamp() THEN ${attendanceSoFar} END`

const attendanceInNotes = Prisma.sql`(SELECT n."came" FROM "Notes" n WHERE n."eventId" = e."id" AND n."status" = 'published')`

/** SQL for event `e`'s attendance; null if it is not over or no one counted. A number in the published notes wins. */
export const attendanceCount: Prisma.Sql = Prisma.sql`coalesce(${attendanceInNotes}, ${recordedAttendance})`

/**
 * SQL: the attendance of event `e` if it relies on the board's participants: either no one was checked in, or check-ins
 * and personal links give a lower count. Otherwise null.
 */
export const boardDependentAttendance: Prisma.Sql = Prisma.sql`CASE WHEN ${boardAttendance} > 0
  AND (${recordedAttendance} > ${attendanceByCheckInOrLink} OR NOT ${hasCheckIns}) THEN ${recordedAttendance} END`

/** An event's attendance; null if it is not over or wasn't counted. */
export async function countAttendance(tx: Tx, eventId: string): Promise<number | null> {
  const [row] = await tx.$queryRaw<{ came: number | null }[]>`
    ${prepared} SELECT ${attendanceCount} AS "came" FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  return row?.came ?? null
}

/** Like `countAttendance`, but also before the event is over. */
export async function countAttendanceSoFar(tx: Tx, eventId: string): Promise<number | null> {
  const [row] = await tx.$queryRaw<{ came: number | null }[]>`
    SELECT coalesce(${attendanceInNotes}, ${attendanceSoFar}) AS "came" FROM "Event" e WHERE e."id" = ${eventId}::uuid`
  return row?.came ?? null
}

/** SQL: `hasAttended` for the RSVP `r`. */
export const guestIsCounted: Prisma.Sql = Prisma.sql`(${guestAttended} OR EXISTS (
  SELECT FROM "Participant" a WHERE a."boardId" = r."eventId" AND a."id" = r."participantId" AND ${attendedAsGuest}))`

/** Whether the attendance counts this guest, also as a board's guest in their browser. That proves too little for a list. */
export async function hasAttended(tx: Tx, rsvpId: string): Promise<boolean> {
  const found = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Rsvp" r WHERE r."id" = ${rsvpId}::uuid AND ${guestIsCounted}`
  return found.length > 0
}

/** The names of those who took part on the board and have no RSVP. Empty under the Chatham House Rule. */
export async function listNamesOnlyOnBoard(eventId: string): Promise<string[]> {
  const found = await db().$queryRaw<{ name: string }[]>`
    SELECT n."name" FROM "Participant" a JOIN "Event" e ON e."id" = a."boardId" LEFT JOIN "Person" p ON p."id" = a."personId",
      LATERAL (SELECT CASE WHEN a."hasBoardName" THEN a."name" ELSE coalesce(p."name", a."name") END AS "name") n
     WHERE e."id" = ${eventId}::uuid AND NOT e."chathamHouse" AND ${attendedOnBoard}
       AND n."name" <> '' AND NOT a."hidden" AND p."nameHidden" IS NOT TRUE AND p."removedAt" IS NULL
       AND NOT EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = e."id" AND r."personId" = a."personId")
       AND NOT EXISTS (SELECT FROM "Rsvp" r WHERE r."eventId" = e."id" AND r."participantId" = a."id" AND a."personId" IS NULL)
     ORDER BY ${alphabeticalSql('n."name"')}`
  return found.map(({ name }) => name)
}

/** Links an RSVP to the board participant who uses the same browser. An existing link is not replaced. */
export async function linkRsvpToParticipant(tx: Tx, rsvpId: string, participantId: string): Promise<void> {
  await tx.rsvp.updateMany({ where: { id: rsvpId, participantId: null }, data: { participantId } })
}

/**
 * Saves or clears a guest's check-in time; a second check-in doesn't change it. Returns null if there is no such RSVP.
 * `online` means that the guest joined the online meeting by their personal link.
 */
export async function setCheckIn(
  tx: Tx,
  eventId: string,
  personId: string,
  cameAt: Date | null,
  online = false,
): Promise<'changed' | 'same' | null> {
  const where = { eventId, personId }
  if ((await tx.rsvp.count({ where })) === 0) return null
  const other = cameAt ? null : { not: null }
  const { count } = await tx.rsvp.updateMany({
    where: { ...where, cameAt: other },
    data: { cameAt, cameOnline: online, plusOnesCame: null },
  })
  return count > 0 ? 'changed' : 'same'
}

/** Saves how many plus-ones came with a guest who is checked in. Returns false if that is their number already. */
export async function setPlusOnesHere(tx: Tx, rsvpId: string, count: number): Promise<boolean> {
  const changed = await tx.$executeRaw`
    UPDATE "Rsvp" r SET "plusOnesCame" = nullif(${count}::int, r."plusOnes")
     WHERE r."id" = ${rsvpId}::uuid AND ${plusOnesHereSql('r')} <> ${count}::int`
  return changed > 0
}

/** Removes all check-ins of an event, including walk-ins and those made by a personal link to the call. */
export async function clearCheckIns(tx: Tx, eventId: string): Promise<void> {
  await tx.rsvp.updateMany({ where: { eventId, cameAt: { not: null } }, data: { cameAt: null, cameOnline: false } })
  await tx.walkIn.deleteMany({ where: { eventId } })
}

/** Whether anyone was ever checked in at the door. Until then, guests are unlikely to be asked for their QR code. */
export async function communityUsesCheckIn(): Promise<boolean> {
  const found = await db().$queryRaw<unknown[]>`SELECT 1 AS "found" FROM "Event" e WHERE ${hasCheckIns} LIMIT 1`
  return found.length > 0
}
