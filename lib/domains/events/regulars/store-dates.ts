import { guestIsCounted, hasCheckIns, isAttendanceKnown } from '#domains/events/attendance/store'
import { isOffered, isWaiting } from '#domains/events/seats-and-waitlist/store-rsvp-updates'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import type { RegularsDate } from './rules.ts'

export type Regular = { seriesId: string; personId: string }

/** SQL: whether RSVP `q` still waited when event `e` began. */
const waited = Prisma.sql`q."eventId" = e."id"
  AND (${isWaiting} AND NOT ${isOffered} AND q."queuedAt" < e."startsAt"
    OR q."seatedFrom" = 'waitlisted' AND q."createdAt" < e."startsAt")`

const isInMyPool = (mode: Prisma.Sql) =>
  Prisma.sql`(NOT e."separateSeats" OR coalesce(${mode}, 'in-person') = coalesce(mine."mode", 'in-person'))`

const isOnline = Prisma.sql`e."mode" = 'online'`

/** In a room, people give the board only a name, or don't use it. So there it shows who came, but not who was absent. */
const showsAbsence = Prisma.sql`CASE WHEN ${isOnline} THEN ${isAttendanceKnown} ELSE ${hasCheckIns} END`

/** At the door, or by joining the call with an online seat. A guest of the room may press Join without being there. */
const isCheckedIn = Prisma.sql`r."cameAt" IS NOT NULL AND (NOT r."cameOnline" OR e."separateSeats" AND r."mode" = 'online')`
const countsForTurnout = Prisma.sql`CASE WHEN ${isOnline} THEN ${guestIsCounted} ELSE ${isCheckedIn} END`

const turnoutWhere = (condition: Prisma.Sql) => Prisma.sql`(
  SELECT json_build_object('seated', count(*), 'came', count(*) FILTER (WHERE ${countsForTurnout}))
    FROM "Rsvp" r WHERE r."eventId" = e."id" AND r."status" = 'going' AND ${condition})`

/** The regulars who may have missed a recent date with a waitlist. This only saves reading everyone's dates. */
export async function listRegularsToCheck(tx: Tx): Promise<Regular[]> {
  return tx.$queryRaw`
    SELECT DISTINCT g."seriesId", g."personId" FROM "SeriesRegular" g JOIN "Event" e USING ("seriesId")
      JOIN "Rsvp" r ON r."eventId" = e."id" AND r."personId" = g."personId"
     WHERE e."overAt" BETWEEN now() - interval '45 days' AND now() AND r."status" = 'going' AND NOT ${guestIsCounted}
       AND EXISTS (SELECT FROM "Rsvp" q WHERE ${waited}) AND series_is_ongoing(g."seriesId")
     ORDER BY 1, 2`
}

/** A regular's latest dates, newest first. Someone whose role has changed since a date may have been an organizer then. */
export async function listDatesOfRegular(tx: Tx, { seriesId, personId }: Regular): Promise<RegularsDate[]> {
  return tx.$queryRaw`
    SELECT e."startsAt", e."overAt", CASE WHEN mine."status" = 'going' THEN mine."statusSince" END AS "seatedAt",
           EXISTS (SELECT FROM "Rsvp" r WHERE r."id" = mine."id" AND ${guestIsCounted}) AS "came",
           mine."keptAt" IS NOT NULL AS "saidStillComing",
           mine."rating" IS NOT NULL OR EXISTS (SELECT FROM "Participant" a WHERE a."boardId" = e."id"
             AND (a."personId" = p."id" OR a."id" = mine."participantId") AND a."rating" IS NOT NULL) AS "rated",
           (e."id", p."id") IN (SELECT "eventId", "personId" FROM "EventRole"
             UNION ALL SELECT "eventId", "personId" FROM "EventModerator") AS "hadRole",
           p."role" = 'organizer' OR EXISTS (SELECT FROM "AuditEntry" entry
             WHERE entry."act" = 'role-changed' AND entry."subjectId" = p."id"::text AND entry."at" > e."startsAt") AS "wasOrganizer",
           EXISTS (SELECT FROM "Rsvp" q WHERE ${waited}
             AND ${isInMyPool(Prisma.sql`q."wantedMode", q."mode"`)}) AS "othersWaited",
           ${showsAbsence} AS "showsAbsence",
           ${turnoutWhere(Prisma.sql`true`)} AS "turnout",
           ${turnoutWhere(isInMyPool(Prisma.sql`r."mode"`))} AS "turnoutOfPool"
      FROM "Event" e JOIN "Rsvp" mine ON mine."eventId" = e."id" JOIN "Person" p ON p."id" = mine."personId"
     WHERE e."seriesId" = ${seriesId}::uuid AND p."id" = ${personId}::uuid AND event_is_published(e) AND e."startsAt" <= now()
     ORDER BY e."startsAt" DESC LIMIT 12`
}
