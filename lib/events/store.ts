import type { Root } from 'hast'
import { db, type Tx } from '#lib/db/client'
import type { Event, Person, Rsvp } from '#lib/db/generated/client'
import { asPrismaJson } from '#lib/db/json'
import type { CoverColumns } from '#lib/events/pictures/store'
import { type Pool, type SeatPlan, type SeatStatus, seatPoolOf } from '#lib/events/seats/rules'
import { withOnlyPlaceOrMeetingLink } from './rules.ts'
import type { Answer } from './rules-rsvp-questions.ts'
import type { EventMode, SeatMode } from './schema.ts'
import type { EventSettings } from './schema-settings.ts'
import { isSlugFree } from './store-slugs.ts'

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

export async function findRsvp(tx: Tx, eventId: string, personId: string): Promise<Rsvp | null> {
  return tx.rsvp.findUnique({ where: { eventId_personId: { eventId, personId } } })
}

export async function findRsvps(tx: Tx, eventId: string, personIds: string[]): Promise<Rsvp[]> {
  return tx.rsvp.findMany({ where: { eventId, personId: { in: personIds } } })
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

/** An RSVP for a webhook, without name or email address; null if it was deleted. */
export async function findRsvpForWebhook(id: string): Promise<(Rsvp & { person: Pick<Person, 'removedAt'> }) | null> {
  return db().rsvp.findUnique({ where: { id }, include: { person: { select: { removedAt: true } } } })
}

/** An event’s columns that organizers edit. */
export type EventRow = {
  title: string
  summary: string
  summaryTree: Root
  mode: EventMode
  date: string
  startTime: string | null
  endTime: string | null
  timeZone: string
  startsAt: Date
  endsAt: Date
  links: { label: string; url: string }[]
} & EventSettings

type NewEvent = EventRow & Partial<CoverColumns> & { id: string; slug: string; seriesId?: string; seriesDate?: string }

/** Creates an event. Returns false if another event has or had its slug. */
export async function createEvent(tx: Tx, event: NewEvent): Promise<boolean> {
  return (await isSlugFree(tx, event.slug, event.id)) && createEvents(tx, [event])
}

/** An event to insert with its final status, rather than as a draft. Inserting triggers no webhook. */
export type CompleteEvent = NewEvent & Partial<Pick<Event, 'status' | 'revision' | 'uid' | 'updatedAt'>>

/** Inserts events. Returns false if a slug or id is taken. The caller must check former slugs (`FormerSlug`). */
export async function createEvents(tx: Tx, events: readonly CompleteEvent[]): Promise<boolean> {
  const data = events.map((event) => ({ ...event, summaryTree: asPrismaJson(event.summaryTree) }))
  return (await tx.event.createMany({ data, skipDuplicates: true })).count === events.length
}

/** Publishes an event that was just created. */
export async function publishEventRow(tx: Tx, id: string, now: Date): Promise<void> {
  await tx.event.update({ where: { id }, data: { status: 'published', revision: { increment: 1 }, updatedAt: now } })
}

/** Adds a moderator. Returns false if they already were one. */
export async function addModerator(tx: Tx, eventId: string, personId: string): Promise<boolean> {
  const made = await tx.eventModerator.createMany({ data: [{ eventId, personId }], skipDuplicates: true })
  return made.count === 1
}

/** Removes a moderator from an event. Returns false if the person wasn't one. */
export async function removeModerator(tx: Tx, eventId: string, personId: string): Promise<boolean> {
  const gone = await tx.eventModerator.deleteMany({ where: { eventId, personId } })
  return gone.count === 1
}

/** Removes a person as moderator of all events, and returns those events in id order. */
export async function removeModeratorEverywhere(tx: Tx, personId: string): Promise<string[]> {
  const where = { personId }
  const rows = await tx.eventModerator.findMany({ where, select: { eventId: true }, orderBy: { eventId: 'asc' } })
  await tx.eventModerator.deleteMany({ where })
  return rows.map(({ eventId }) => eventId)
}

/** The event that has or had this slug; null if there is none. */
export async function findEventBySlug(slug: string): Promise<Event | null> {
  const event = await db().event.findUnique({ where: { slug } })
  if (event) return event
  return (await db().formerSlug.findUnique({ where: { slug }, select: { event: true } }))?.event ?? null
}

export async function findEvent(id: string): Promise<Event | null> {
  return db().event.findUnique({ where: { id } })
}

/** Loads an RSVP with its person and event. The event's place is null if the guest attends online. */
export async function findRsvpForMail(id: string, to: string) {
  const where = { id, person: { email: to } }
  const rsvp = await db().rsvp.findUnique({ where, include: { person: true, event: true } })
  if (!rsvp) return null
  const event = withOnlyPlaceOrMeetingLink(rsvp.event, rsvp.mode)
  return { ...rsvp, event: { ...event, place: event.mode === 'online' ? null : event.place } }
}

export async function findRsvpWithPerson(eventId: string, personId: string) {
  return db().rsvp.findUnique({ where: { eventId_personId: { eventId, personId } }, include: { person: true } })
}

/** The privacy settings that all matching events share, for a new event to copy. All are off if no event matches. */
export async function readCommonPrivacySettings(
  tx: Tx,
  where: { id: string } | { seriesId: string },
): Promise<Pick<Event, 'chathamHouse' | 'notesHidden'>> {
  const events = await tx.event.findMany({ where, select: { chathamHouse: true, notesHidden: true } })
  const all = (setting: 'chathamHouse' | 'notesHidden') => events.length > 0 && events.every((event) => event[setting])
  return { chathamHouse: all('chathamHouse'), notesHidden: all('notesHidden') }
}

/** The email addresses of an event’s moderators, including invited ones who have not signed in yet. */
export async function listModeratorEmails(tx: Tx, eventId: string): Promise<string[]> {
  const where = { removedAt: null, moderates: { some: { eventId } } }
  const people = await tx.person.findMany({ where, select: { email: true }, orderBy: { id: 'asc' } })
  const invited = await tx.moderatorInvitation.findMany({ where: { eventId }, select: { email: true } })
  return [...people, ...invited].map(({ email }) => email)
}
