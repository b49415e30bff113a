import { db, type Tx } from '#lib/db/client'
import type { Venue } from './api.ts'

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

/** Copies directions, door code and photo to the new name of a renamed place. */
export async function copyVenue(tx: Tx, from: string, place: string): Promise<void> {
  const venue = await tx.venue.findUniqueOrThrow({ where: { place: from }, omit: { place: true, revision: true } })
  await tx.venue.upsert({
    where: { place },
    create: { ...venue, place, revision: 1 },
    update: { ...venue, revision: { increment: 1 } },
  })
}
