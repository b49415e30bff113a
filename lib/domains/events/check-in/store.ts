import { guestAttended, plusOnesHereSql } from '#domains/events/attendance/store'
import { joinPersonVisibleToViewerSql } from '#domains/events/store-guest-names'
import { guestStateSql } from '#domains/events/store-guest-state-sql'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { alphabeticalSql } from '#lib/db/site-language'
import type { CheckInGuest } from './view.ts'

/** The check-in list: everyone with an RSVP, and walk-ins. Guests with a seat come first, sorted by name. */
export async function listCheckInGuests(eventId: string, viewer: Actor): Promise<CheckInGuest[]> {
  return db().$queryRaw<CheckInGuest[]>`
    SELECT g."personId", g."name", g."email", g."status"::text AS "status", g."plusOnes", g."came", g."checkedIn", g."online",
           g."plusOnesHere", g."seatOnline", g."walkIn", g."state"
      FROM (
      SELECT p."id" AS "personId", p."name", p."email", r."status", r."plusOnes", ${guestAttended} AS "came",
             r."cameAt" IS NOT NULL AS "checkedIn", ${plusOnesHereSql('r')} AS "plusOnesHere",
             r."cameOnline" AS "online", e."separateSeats" AND r."mode" IS NOT DISTINCT FROM 'online' AS "seatOnline",
             r."seatedFrom" IS NOT DISTINCT FROM 'none' AS "walkIn", ${guestStateSql('r')} AS "state"
        FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
        ${joinPersonVisibleToViewerSql(viewer)} WHERE r."eventId" = ${eventId}::uuid
      UNION ALL
      SELECT w."id", w."name", NULL, 'going', 0, true, true, 0, false, false, true, 'going'
        FROM "WalkIn" w WHERE w."eventId" = ${eventId}::uuid) g
     ORDER BY g."status", ${alphabeticalSql('g."name"')}, g."personId"`
}
