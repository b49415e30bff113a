import type { Tx } from '#lib/db/client'
import type { Rsvp } from '#lib/db/generated/client'

export type RsvpWithEmail = Rsvp & { person: { email: string } }

const include = { person: { select: { email: true } } }

/** All RSVPs to an event that are not canceled, in waitlist order. */
export async function listActiveRsvps(tx: Tx, eventId: string): Promise<RsvpWithEmail[]> {
  return tx.rsvp.findMany({
    where: { eventId, status: { not: 'cancelled' } },
    include,
    orderBy: [{ queuedAt: 'asc' }, { id: 'asc' }],
  })
}

/** Reads the RSVPs with these ids and their guests' email addresses, in id order. */
export async function readRsvpsWithEmail(tx: Tx, ids: readonly string[]): Promise<RsvpWithEmail[]> {
  return tx.rsvp.findMany({ where: { id: { in: [...ids] } }, include, orderBy: { id: 'asc' } })
}

/** The ids of the events that a person has an RSVP to and that aren't over. Sorted, so callers lock them in order. */
export async function listActiveRsvpEventIds(tx: Tx, personId: string): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT e."id" FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
     WHERE r."personId" = ${personId}::uuid AND r."status" <> 'cancelled' AND e."overAt" > clock_timestamp()
     ORDER BY e."id"`
  return rows.map(({ id }) => id)
}

type RsvpSequence = { id: string; sequence: number }

/** Saves on each RSVP the iCalendar SEQUENCE of the message that is being sent to its guest. */
export async function setCalendarSequences(tx: Tx, rsvps: readonly RsvpSequence[]): Promise<void> {
  const { ids, sequences } = columnsOf(rsvps)
  await tx.$executeRaw`
    UPDATE "Rsvp" r SET "sequence" = n.sequence
      FROM unnest(${ids}::uuid[], ${sequences}::int[]) AS n(id, sequence) WHERE r."id" = n.id`
}

/** Moves these RSVPs from the waitlist to the seat that they want, and saves the SEQUENCE of their invitations. */
export async function seatWaitlistedRsvps(tx: Tx, rsvps: readonly RsvpSequence[]): Promise<void> {
  const { ids, sequences } = columnsOf(rsvps)
  await tx.$executeRaw`
    UPDATE "Rsvp" r SET "status" = 'going', "sequence" = n.sequence, "cancelledAt" = NULL, "cancelledFrom" = NULL,
      "mode" = coalesce(r."wantedMode", r."mode"), "wantedMode" = NULL, "offeredUntil" = NULL
      FROM unnest(${ids}::uuid[], ${sequences}::int[]) AS n(id, sequence) WHERE r."id" = n.id`
}

/** Holds the seats that these RSVPs wait for until the deadline. Null withdraws the offers. */
export async function offerSeats(tx: Tx, ids: readonly string[], until: Date | null): Promise<void> {
  await tx.rsvp.updateMany({ where: { id: { in: [...ids] } }, data: { offeredUntil: until } })
}

/** Cancels waitlisted RSVPs. Guests who waited to switch between in person and online keep their current seat. */
export async function endUnacceptedSeatOffers(tx: Tx, ids: readonly string[], now: Date): Promise<void> {
  const where = { id: { in: [...ids] } }
  await tx.rsvp.updateMany({
    where: { ...where, status: 'waitlisted' },
    data: { status: 'cancelled', cancelledAt: now, cancelledFrom: 'waitlisted' },
  })
  await tx.rsvp.updateMany({ where, data: { offeredUntil: null, wantedMode: null } })
}

const columnsOf = (rsvps: readonly RsvpSequence[]) => ({
  ids: rsvps.map(({ id }) => id),
  sequences: rsvps.map(({ sequence }) => sequence),
})
