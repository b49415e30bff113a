import type { Actor } from '#lib/auth/actor'
import { db, type Tx } from '#lib/db/client'
import { alphabeticalSql } from '#lib/db/site-language'
import { guestStateSql } from '#lib/events/guests/store-guest-state-sql'
import { joinPersonVisibleToViewerSql } from '#lib/events/guests/store-names'
import type { CheckInGuest } from './view.ts'

/** The check-in list: everyone with an RSVP, and walk-ins. Guests with a seat come first, sorted by name. */
export async function listCheckInGuests(eventId: string, viewer: Actor): Promise<CheckInGuest[]> {
  return db().$queryRaw<CheckInGuest[]>`
    SELECT g."personId", g."name", g."email", g."status"::text AS "status", g."plusOnes", g."came", g."online",
           g."seatOnline", g."walkIn", g."state"
      FROM (
      SELECT p."id" AS "personId", p."name", p."email", r."status", r."plusOnes", r."cameAt" IS NOT NULL AS "came",
             r."cameOnline" AS "online", e."separateSeats" AND r."mode" IS NOT DISTINCT FROM 'online' AS "seatOnline",
             r."seatedFrom" IS NOT DISTINCT FROM 'none' AS "walkIn", ${guestStateSql('r')} AS "state"
        FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
        ${joinPersonVisibleToViewerSql(viewer)} WHERE r."eventId" = ${eventId}::uuid
      UNION ALL
      SELECT w."id", w."name", NULL, 'going', 0, true, false, false, true, 'going'
        FROM "WalkIn" w WHERE w."eventId" = ${eventId}::uuid) g
     ORDER BY g."status", ${alphabeticalSql('g."name"')}, g."personId"`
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
    data: { cameAt, cameOnline: online },
  })
  return count > 0 ? 'changed' : 'same'
}

/** Removes all check-ins of an event, including walk-ins and those made by a personal link to the call. */
export async function clearCheckIns(tx: Tx, eventId: string): Promise<void> {
  await tx.rsvp.updateMany({ where: { eventId, cameAt: { not: null } }, data: { cameAt: null, cameOnline: false } })
  await tx.walkIn.deleteMany({ where: { eventId } })
}
