import type { Answer } from '#domains/events/rules-rsvp-questions'
import type { SeatMode } from '#domains/events/schema'
import { db, type Tx } from '#lib/db/client'
import type { Event, Rsvp } from '#lib/db/generated/client'
import { asPrismaJson } from '#lib/db/json'
import { mayJoinOnlineInstead, type Pool, type SeatPlan, type SeatStatus, seatPoolOf } from './rules.ts'

/** Locks the event until commit, then reads its seats, its waitlist and the database’s time. */
export async function lockSeats(tx: Tx, eventId: string): Promise<Seats | null> {
  const [event] = await tx.$queryRaw<Event[]>`SELECT * FROM "Event" WHERE "id" = ${eventId}::uuid FOR NO KEY UPDATE`
  return event ? querySeatsAndWaitlist(tx, event) : null
}

/** Reads an event's seats and waitlist without locking. Only for display, not for decisions. */
export async function readSeats(tx: Tx, eventId: string): Promise<Seats | null> {
  const event = await tx.event.findUnique({ where: { id: eventId } })
  return event && querySeatsAndWaitlist(tx, event)
}

/** Whether to offer this guest “Join online instead”. */
export async function readMayJoinOnline(rsvp: Rsvp & { event: { separateSeats: boolean } }): Promise<boolean> {
  if (seatPoolOf(rsvp.event, rsvp.mode) !== 'in-person') return false

  const seats = await readSeats(db(), rsvp.eventId)
  return seats !== null && mayJoinOnlineInstead(seats, rsvp)
}

/** An event's seats at the database's time `now`. `queueEnd` is a `queuedAt` time after everyone on the waitlist. */
export type Seats = { event: Event; plan: SeatPlan; now: Date; queueEnd: Date }

/** `walkIns` counts people who came without an RSVP. They take seats too. */
type SeatRows = {
  now: Date
  walkIns: number
  going: { mode: string | null; people: number }[]
  waiting: (Pick<Rsvp, 'id' | 'status' | 'mode' | 'wantedMode' | 'plusOnes' | 'awaitsApproval'> & {
    offeredUntil: string | null
    queuedAt: string
  })[]
}

/** Reads seats and waitlist in one statement, because it runs under the event's lock while other RSVPs wait. */
async function querySeatsAndWaitlist(tx: Tx, event: Event): Promise<Seats> {
  const [rows] = await tx.$queryRaw<[SeatRows]>`
    SELECT clock_timestamp() AS "now", (SELECT count(*)::int FROM "WalkIn" WHERE "eventId" = ${event.id}::uuid) AS "walkIns",
      (SELECT coalesce(json_agg(g), '[]') FROM (
        SELECT "mode", sum(1 + "plusOnes") AS "people" FROM "Rsvp"
        WHERE "eventId" = ${event.id}::uuid AND "status" = 'going' GROUP BY "mode") g) AS "going",
      (SELECT coalesce(json_agg(w ORDER BY w."queuedAt", w."id"), '[]') FROM (
        SELECT "id", "status", "mode", "wantedMode", "plusOnes", "awaitsApproval", "offeredUntil", "queuedAt" FROM "Rsvp"
        WHERE "eventId" = ${event.id}::uuid AND ("status" = 'waitlisted' OR "status" = 'going' AND "wantedMode" IS NOT NULL)) w
      ) AS "waiting"`
  const last = rows.waiting.at(-1)
  const queueEnd = new Date(Math.max(rows.now.getTime(), last ? Date.parse(last.queuedAt) + 1 : 0))
  return { event, plan: seatOccupancyOf(event, rows), now: rows.now, queueEnd }
}

function seatOccupancyOf(event: Event, { going, waiting, walkIns }: SeatRows): SeatPlan {
  const { status, startsAt, overAt, capacity, onlineSeats, separateSeats } = event
  const approved = waiting.filter(({ awaitsApproval, status: held }) => held === 'going' || !awaitsApproval)
  const queue = approved.map(({ id, status: held, mode, wantedMode, plusOnes, offeredUntil }) => ({
    id,
    pool: seatPoolOf(event, wantedMode ?? mode),
    size: 1 + plusOnes,
    from: held === 'going' ? seatPoolOf(event, mode) : null,
    offeredUntil: offeredUntil === null ? null : new Date(offeredUntil),
  }))
  const taken = (pool: Pool) => {
    const seated = going.filter(({ mode }) => seatPoolOf(event, mode) === pool)
    const offered = queue.filter((one) => one.pool === pool && one.offeredUntil !== null)
    return (
      seated.reduce((sum, { people }) => sum + people, 0) +
      offered.reduce((sum, { size }) => sum + size, 0) +
      (pool === 'online' ? 0 : walkIns)
    )
  }
  const pools = separateSeats
    ? {
        'in-person': { capacity, taken: taken('in-person') },
        online: { capacity: onlineSeats, taken: taken('online') },
      }
    : { all: { capacity, taken: taken('all') } }
  return { status, startsAt, overAt, pools, queue, unapproved: waiting.length - approved.length }
}

export type NewRsvp = {
  id: string
  eventId: string
  personId: string
  status: SeatStatus
  mode?: SeatMode | null
  plusOnes?: number
  awaitsApproval?: boolean
  invitationDue?: boolean
  answers?: readonly Answer[]
  timeZone?: string | null
  sequence: number
  queuedAt?: Date
  now: Date
}

export async function createRsvps(tx: Tx, rsvps: readonly NewRsvp[]): Promise<void> {
  const data = rsvps.map(({ now, queuedAt = now, answers = [], ...row }) => ({
    ...row,
    answers: asPrismaJson(answers),
    queuedAt,
    createdAt: now,
  }))
  if (data.length > 0) await tx.rsvp.createMany({ data })
}
