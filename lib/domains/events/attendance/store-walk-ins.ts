import type { SeatMode } from '#domains/events/schema'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { byName } from '#lib/text/unicode'

/** In SQL: how many people came to the event `e` without an RSVP or email address. Each takes a seat in person. */
export const walkIns: Prisma.Sql = Prisma.sql`(SELECT count(*)::int FROM "WalkIn" w WHERE w."eventId" = e."id")`

/** Adds a walk-in without an email address. Returns false if the id already exists. */
export async function createWalkIn(
  tx: Tx,
  walkIn: { id: string; eventId: string; name: string; cameAt: Date },
): Promise<boolean> {
  return (await tx.walkIn.createMany({ data: [walkIn], skipDuplicates: true })).count === 1
}

/** Creates an RSVP with a seat for a walk-in. Its `sequence` is -1, because no calendar invitation was sent. */
export async function createWalkInRsvp(
  tx: Tx,
  rsvp: { eventId: string; personId: string; mode: SeatMode | null; doorName: string; now: Date },
): Promise<void> {
  const { now, ...row } = rsvp
  await tx.rsvp.create({
    data: { id: newId(), ...row, status: 'going', seatedFrom: 'none', sequence: -1, queuedAt: now, createdAt: now },
  })
}

/** The people who came without an RSVP or email address, sorted by name. */
export async function listWalkIns(eventId: string): Promise<{ name: string; cameAt: Date }[]> {
  return (
    await db().walkIn.findMany({ where: { eventId }, select: { name: true, cameAt: true }, orderBy: { id: 'asc' } })
  ).sort(byName)
}

type Key = { eventId: string; personId: string }

/** Approves and seats a guest at check-in, even if the event is full. `seatedFrom` keeps the old state for undo. */
export async function seatAtCheckIn(tx: Tx, { eventId, personId }: Key): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Rsvp" SET "status" = 'going', "offeredUntil" = NULL, "awaitsApproval" = false, "seatedFrom" = CASE
        WHEN NOT "awaitsApproval" THEN "status"::text WHEN "status" = 'waitlisted' THEN 'to-approve' ELSE 'declined' END
     WHERE "eventId" = ${eventId}::uuid AND "personId" = ${personId}::uuid AND "status" <> 'going'`
}

/** Deletes a walk-in. `personId` is the person's id, or the id of the `WalkIn` row if they gave no email address. */
export async function removeWalkIn(tx: Tx, { eventId, personId }: Key): Promise<boolean> {
  const refusedName = await tx.walkIn.deleteMany({ where: { id: personId, eventId } })
  const known = await tx.rsvp.deleteMany({ where: { eventId, personId, status: 'going', seatedFrom: 'none' } })
  return refusedName.count + known.count > 0
}

/** Takes back a seat that check-in granted, and restores the RSVP's earlier state. Returns false if there was none. */
export async function undoSeatAtCheckIn(tx: Tx, { eventId, personId }: Key): Promise<boolean> {
  const count = await tx.$executeRaw`
    UPDATE "Rsvp" SET "seatedFrom" = NULL, "awaitsApproval" = "seatedFrom" IN ('to-approve', 'declined'),
        "status" = CASE WHEN "seatedFrom" IN ('waitlisted', 'to-approve') THEN 'waitlisted' ELSE 'cancelled' END::"RsvpStatus"
     WHERE "eventId" = ${eventId}::uuid AND "personId" = ${personId}::uuid AND "status" = 'going'
       AND "seatedFrom" IS NOT NULL`
  return count > 0
}
