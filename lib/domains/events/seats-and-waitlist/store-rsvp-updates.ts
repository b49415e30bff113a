import { walkIns } from '#domains/events/attendance/store-walk-ins'
import type { Answer } from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import { onWaitlistSql } from '#domains/events/store-guest-state-sql'
import type { Tx } from '#lib/db/client'
import { Prisma, type Rsvp } from '#lib/db/generated/client'
import { asPrismaJson } from '#lib/db/json'
import type { SeatStatus } from './rules.ts'

/** SQL: whether this RSVP is on the waitlist, or waits to switch between in person and online. */
export const isWaitingSql = (rsvp: 'q' | 'r'): Prisma.Sql =>
  Prisma.sql`(${onWaitlistSql(rsvp)} OR ${Prisma.raw(rsvp)}."wantedMode" IS NOT NULL)`

export const isWaiting: Prisma.Sql = isWaitingSql('q')

/** SQL: whether RSVP `q` has a seat offer that the guest hasn't accepted yet. */
export const isOffered: Prisma.Sql = Prisma.sql`q."offeredUntil" IS NOT NULL`

/** SQL: whether RSVP `q` is on the same waitlist of event `e` as the RSVP `mine`, at or before its position. */
export const isAheadOnWaitlist: Prisma.Sql = Prisma.sql`q."eventId" = e."id" AND ${isWaiting}
  AND (NOT e."separateSeats"
    OR coalesce(q."wantedMode", q."mode", 'in-person') = coalesce(mine."wantedMode", mine."mode", 'in-person'))
  AND (q."queuedAt", q."id") <= (mine."queuedAt", mine."id")`

/** SQL: the number of people in the RSVPs `q`, including plus-ones. */
export const headcount: Prisma.Sql = Prisma.sql`coalesce(sum(1 + q."plusOnes"), 0)::int`

/** SQL: the number of people, including plus-ones, in the RSVPs `q` that match the condition. */
export const headcountWhere = (condition: Prisma.Sql): Prisma.Sql =>
  Prisma.sql`coalesce(sum(1 + q."plusOnes") FILTER (WHERE ${condition}), 0)::int`

const inPool = (mode: SeatMode, column: Prisma.Sql) =>
  mode === 'online' ? Prisma.sql`${column} = 'online'` : Prisma.sql`${column} IS DISTINCT FROM 'online'`

const wanted = Prisma.sql`coalesce(q."wantedMode", q."mode")`

const seatsIn = (mode: SeatMode, capacity: Prisma.Sql) => Prisma.sql`json_build_object('capacity', ${capacity},
  'offered', ${headcountWhere(Prisma.sql`${isOffered} AND ${inPool(mode, wanted)}`)},
  'going', ${headcountWhere(Prisma.sql`q."status" = 'going' AND ${inPool(mode, Prisma.sql`q."mode"`)}`)}
    + ${mode === 'online' ? 0 : walkIns},
  'waiting', ${headcountWhere(Prisma.sql`${isWaiting} AND ${inPool(mode, wanted)}`)})`

/** SQL: the in-person and online seat counts of event `e`, as JSON. Null unless the event has separate seats. */
export const poolsJson: Prisma.Sql = Prisma.sql`CASE WHEN e."separateSeats" THEN (
  SELECT json_build_object('in-person', ${seatsIn('in-person', Prisma.sql`e."capacity"`)},
    'online', ${seatsIn('online', Prisma.sql`e."onlineSeats"`)}) FROM "Rsvp" q WHERE q."eventId" = e."id") END`

/** SQL: how many seats of event `e` are taken, with plus-ones and walk-ins. */
export const seatsTaken: Prisma.Sql = Prisma.sql`
  (SELECT ${headcount} FROM "Rsvp" q WHERE q."eventId" = e."id" AND q."status" = 'going') + ${walkIns}`

/** SQL: the total number of seats of event `e`; null if they are unlimited. */
export const totalSeats: Prisma.Sql = Prisma.sql`CASE WHEN e."separateSeats" THEN e."capacity" + e."onlineSeats"
  ELSE e."capacity" END`

/** Puts a guest at the end of the waitlist for `mode` (in person or online). A guest with a seat keeps it meanwhile. */
export async function requestModeSwitch(tx: Tx, { id, status }: Rsvp, mode: SeatMode, queuedAt: Date): Promise<void> {
  const wish = status === 'going' ? { wantedMode: mode } : { mode }
  await tx.rsvp.update({ where: { id }, data: { ...wish, queuedAt, offeredUntil: null } })
}

/** Seats a waitlisted guest in `mode`. They now wait to switch back, with the same `queuedAt` and offer. */
export async function seatInOtherMode(tx: Tx, id: string, mode: SeatMode, sequence: number): Promise<void> {
  const wantedMode = mode === 'online' ? 'in-person' : 'online'
  await tx.rsvp.update({ where: { id }, data: { status: 'going', mode, wantedMode, sequence } })
}

export async function cancelModeSwitch(tx: Tx, id: string): Promise<void> {
  await tx.rsvp.update({ where: { id }, data: { wantedMode: null, offeredUntil: null } })
}

export async function setPlusOnes(tx: Tx, id: string, plusOnes: number): Promise<void> {
  await tx.rsvp.update({ where: { id }, data: { plusOnes } })
}

/** Approves these people's RSVPs, or all of the event's, and returns their ids. Declined RSVPs stay declined. */
export async function markRsvpsApproved(tx: Tx, eventId: string, personIds?: readonly string[]): Promise<string[]> {
  const which = personIds
    ? { status: 'waitlisted' as const, personId: { in: [...personIds] } }
    : { OR: [{ status: 'waitlisted' as const }, { cancelledFrom: { not: null } }] }
  const where = { eventId, awaitsApproval: true, ...which }
  const rows = await tx.rsvp.updateManyAndReturn({ where, data: { awaitsApproval: false }, select: { id: true } })
  return rows.map(({ id }) => id)
}

/** Sets the mode of all guests who haven't chosen one, when an event gets separate seats. */
export async function setDefaultSeatMode(tx: Tx, eventId: string, mode: SeatMode): Promise<void> {
  await tx.rsvp.updateMany({ where: { eventId, mode: null }, data: { mode } })
}

/** Cancels all requests to switch between in person and online, when an event no longer has separate seats. */
export async function cancelAllModeSwitches(tx: Tx, eventId: string): Promise<void> {
  await tx.rsvp.updateMany({
    where: { eventId, wantedMode: { not: null } },
    data: { wantedMode: null, offeredUntil: null },
  })
}

export async function saveAnswers(tx: Tx, id: string, answers: readonly Answer[], now: Date): Promise<void> {
  await tx.rsvp.update({ where: { id }, data: { answers: asPrismaJson(answers), answeredAt: now } })
}

/** Gives an existing RSVP a seat or a place on the waitlist. Pass `queuedAt` only to change its waitlist position. */
export async function setRsvpStatus(
  tx: Tx,
  id: string,
  status: SeatStatus,
  change: {
    sequence: number
    queuedAt?: Date
    mode?: SeatMode | null
    plusOnes?: number
    awaitsApproval?: boolean
    invitationDue?: boolean
    named?: boolean
  },
): Promise<void> {
  await tx.rsvp.update({
    where: { id },
    data: {
      status,
      cancelledAt: null,
      cancelledFrom: null,
      freedRoles: [],
      assignedRoles: [],
      offeredUntil: null,
      ...change,
    },
  })
}

export async function saveGuestTimeZone(tx: Tx, rsvpId: string, timeZone: string): Promise<void> {
  await tx.rsvp.update({ where: { id: rsvpId }, data: { timeZone } })
}
