import { db, type Tx } from '#lib/db/client'
import { prepared } from '#lib/db/prepared'
import { staysOpenMs } from '#lib/events/rules-join'
import type { EventAccess, Venue } from './view.ts'

/** A place's directions and door code; null if none were saved. */
export async function readVenue(place: string): Promise<Venue | null> {
  return db().venue.findUnique({ where: { place }, select: { directions: true, doorCode: true, revision: true } })
}

/** Saves a place's details. Returns false if `revision` is given and someone else has saved since. */
export async function saveVenueRow(
  tx: Tx,
  place: string,
  venue: Partial<Omit<Venue, 'revision'> & { photoId: string | null; photoAlt: string }>,
  now: Date,
  revision?: number,
): Promise<boolean> {
  await tx.venue.createMany({ data: [{ place }], skipDuplicates: true })
  const where = { place, ...(revision !== undefined && { revision }) }
  return (
    (await tx.venue.updateMany({ where, data: { ...venue, revision: { increment: 1 }, updatedAt: now } })).count === 1
  )
}

/** Saves a place's photo, or only its alt text. The place's row must exist. */
export async function savePhotoColumns(
  tx: Tx,
  place: string,
  photo: { photoId?: string | null; photoAlt: string },
): Promise<void> {
  await tx.venue.update({ where: { place }, data: photo, select: { place: true } })
}

/**
 * How to join online, and the door code, of a published event. Like a personal link, it works until an hour after the
 * end, since meetings run over.
 * @param personId - only if this person has a seat or moderates; null for organizers
 */
export async function readEventAccess(eventId: string, personId: string | null): Promise<EventAccess | null> {
  // With separate seats, online guests get only the link, and guests in person only the door code.
  const [row = null] = await db().$queryRaw<EventAccess[]>`
    ${prepared} SELECT CASE WHEN online THEN e."joinUrl" END AS "joinUrl",
           CASE WHEN online THEN nullif(e."joinDetails", '') END AS "joinDetails",
           CASE WHEN host OR NOT e."separateSeats" OR r."mode" IS DISTINCT FROM 'online' THEN v."doorCode" END AS "doorCode"
      FROM "Event" e LEFT JOIN "Venue" v ON v."place" = e."place" AND e."mode" <> 'online'
      LEFT JOIN "Rsvp" r ON r."eventId" = e."id" AND r."personId" = ${personId}::uuid AND r."status" = 'going',
      LATERAL (SELECT ${personId}::uuid IS NULL OR EXISTS (
        SELECT 1 FROM "EventModerator" m WHERE m."eventId" = e."id" AND m."personId" = ${personId}::uuid) AS host) who,
      LATERAL (SELECT e."mode" <> 'in-person' AND (host OR NOT e."separateSeats" OR r."mode" = 'online') AS online) how
     WHERE e."id" = ${eventId}::uuid AND e."status" = 'published' AND e."overAt" + make_interval(secs => ${staysOpenMs / 1_000}) > clock_timestamp()
       AND (host OR r."id" IS NOT NULL)`
  return row
}

/** Copies directions, door code and photo to the new name of a renamed place. */
export async function copyVenue(tx: Tx, from: string, place: string): Promise<void> {
  const venue = await tx.venue.findUniqueOrThrow({ where: { place: from }, omit: { place: true, revision: true } })
  await tx.venue.upsert({
    where: { place },
    create: { ...venue, place, revision: 1 },
    update: { ...venue, revision: { increment: 1 } },
  })
}
