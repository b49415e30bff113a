import { type EventStatus, publishedAndUpcomingEvents } from '#domains/events/rules-status'
import { agreedToBeNamed, isNameVisible } from '#domains/events/store-guest-names'
import { cantMakeItSql, onWaitlistSql } from '#domains/events/store-guest-state-sql'
import { db, type Tx } from '#lib/db/client'
import { type Event, Prisma, type Rsvp } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { alphabeticalSql } from '#lib/db/site-language'
import { type EventRole, eventRoles, filterRestorableRoles, type WantedRoles } from './rules.ts'
import type { Moderation } from './view.ts'

export type RoleHolderRow = {
  role: EventRole
  personId: string
  name: string
  email: string
  /** Whether they agreed to be named on the event's page. */
  agreed: boolean
  /** Whether the event's page shows their name: they agreed, and no organizer hid the name or blocked them. */
  named: boolean
  /** Whether they volunteered to moderate or host, and no organizer has accepted them yet. */
  waits: boolean
  hasSeat: boolean
}

/** Everyone with a role at an event, sorted by role with moderators first, then by when they got it. */
async function listRoleHolders(tx: Tx, eventId: string): Promise<RoleHolderRow[]> {
  return tx.$queryRaw<RoleHolderRow[]>`
    ${prepared} SELECT h."role", p."id" AS "personId", p."name", p."email", h."waits",
      ${agreedToBeNamed} AS "agreed", ${agreedToBeNamed} AND ${isNameVisible} AS "named",
      (r."status" = 'going') IS TRUE AS "hasSeat"
      FROM (
        SELECT 'moderator' AS "role", "personId", false AS "waits", NULL AS "createdAt"
          FROM "EventModerator" WHERE "eventId" = ${eventId}::uuid
        UNION ALL
        SELECT "role", "personId", "role" IN ('moderator', 'host') AND NOT "accepted", "createdAt"
          FROM "EventRole" WHERE "eventId" = ${eventId}::uuid) h
      JOIN "Person" p ON p."id" = h."personId"
      JOIN "Event" e ON e."id" = ${eventId}::uuid
      LEFT JOIN "Rsvp" r ON r."eventId" = e."id" AND r."personId" = p."id"
     ORDER BY array_position(${[...eventRoles]}::text[], h."role"), h."createdAt" NULLS FIRST, ${alphabeticalSql('p."name"')}, p."id"`
}

export async function readWantedRoleCounts(
  id: string,
): Promise<(WantedRoles & Pick<Event, 'status' | 'overAt'>) | null> {
  const wanted = { wantedModerators: true, wantedNoteTakers: true, wantedHosts: true, wantedSpeakers: true } as const
  return db().event.findUnique({ where: { id }, select: { status: true, overAt: true, ...wanted } })
}

/** Everyone with a role at an event, and how many people it has for each. Invited moderators count too. */
export async function readRoleHoldersAndCounts(
  tx: Tx,
  eventId: string,
): Promise<{ holders: RoleHolderRow[]; taken: Record<EventRole, number> }> {
  const holders = await listRoleHolders(tx, eventId)
  const invited = await tx.moderatorInvitation.count({ where: { eventId } })
  return { holders, taken: countPeoplePerRole(holders, invited) }
}

/** Counts the people in each role. `moderators` is the number of further moderators, who aren't in `held`. */
function countPeoplePerRole(held: readonly { role: string }[], moderators: number): Record<EventRole, number> {
  const count = (role: EventRole) => held.filter((one) => one.role === role).length
  return {
    moderator: moderators + count('moderator'),
    'note-taker': count('note-taker'),
    host: count('host'),
    speaker: count('speaker'),
  }
}

/** SQL: how many of the moderators that event `e` asks for it still lacks. A volunteer counts once they are accepted. */
export const missingModeratorsSql: Prisma.Sql = Prisma.sql`greatest(0, e."wantedModerators"
  - (SELECT count(*) FROM "EventModerator" m WHERE m."eventId" = e."id")
  - (SELECT count(*) FROM "ModeratorInvitation" i WHERE i."eventId" = e."id"))::int`

/** SQL: whether someone offered to moderate event `e`, and waits for an organizer's answer. */
export const hasModeratorOfferSql: Prisma.Sql = Prisma.sql`EXISTS (
  SELECT FROM "EventRole" o WHERE o."eventId" = e."id" AND o."role" = 'moderator')`

export async function listModeration(eventIds: readonly string[]): Promise<(Moderation & { id: string })[]> {
  return db().$queryRaw`
    SELECT e."id", ${missingModeratorsSql} AS "missing", ${hasModeratorOfferSql} AS "hasOffer",
      ARRAY(SELECT coalesce(nullif(p."name", ''), p."email") FROM "EventModerator" m JOIN "Person" p ON p."id" = m."personId"
             WHERE m."eventId" = e."id" ORDER BY ${alphabeticalSql('p."name"')}, p."id")
        || ARRAY(SELECT i."email" FROM "ModeratorInvitation" i WHERE i."eventId" = e."id" ORDER BY i."email") AS "names"
      FROM "Event" e WHERE e."id" = ANY(${[...eventIds]}::uuid[]) AND NOT event_is_canceled(e)`
}

/** The moderators, also invited ones, who canceled their RSVP or declined the event's invitation. */
export function listAbsentModerators(tx: Tx, eventId: string): Promise<{ name: string | null; email: string }[]> {
  return tx.$queryRaw`
    ${prepared} SELECT c."name", c."email" FROM ${cantMakeItSql} c WHERE c."eventId" = ${eventId}::uuid AND c."email" IN (
      SELECT p."email" FROM "EventModerator" m JOIN "Person" p ON p."id" = m."personId" WHERE m."eventId" = ${eventId}::uuid
      UNION ALL
      SELECT "email" FROM "ModeratorInvitation" WHERE "eventId" = ${eventId}::uuid)
     ORDER BY c."email"`
}

export async function isAbsentModerator(tx: Tx, eventId: string, email: string): Promise<boolean> {
  return (await listAbsentModerators(tx, eventId)).some((moderator) => moderator.email === email)
}

type Key = { eventId: string; personId: string; role: EventRole }

/** Gives someone a role that they claimed. Returns false if they already had it. */
export async function addRoleHolder(tx: Tx, key: Key): Promise<boolean> {
  return (await tx.eventRole.createMany({ data: [key], skipDuplicates: true })).count === 1
}

/** Assigns a role and marks it as accepted. Returns true if the role is new or a volunteer host was just accepted. */
export async function addAcceptedRoleHolder(tx: Tx, key: Key): Promise<boolean> {
  const isNew = await addRoleHolder(tx, key)
  const { count } = await tx.eventRole.updateMany({ where: { ...key, accepted: false }, data: { accepted: true } })
  return isNew || (key.role === 'host' && count === 1)
}

/** The RSVPs of members who offered to host and are on the waitlist. One who only waits to switch has a seat already. */
export function listHostsToSeat(tx: Tx, eventId: string): Promise<Pick<Rsvp, 'id' | 'personId' | 'plusOnes'>[]> {
  return tx.$queryRaw`
    SELECT q."id", q."personId", q."plusOnes" FROM "EventRole" h JOIN "Rsvp" q USING ("eventId", "personId")
      JOIN "Event" e ON e."id" = q."eventId"
     WHERE e."id" = ${eventId}::uuid AND event_is_published_and_upcoming(e, clock_timestamp())
       AND h."role" = 'host' AND NOT h."accepted" AND ${onWaitlistSql('q')}`
}

export async function isAcceptedHost(eventId: string, personId: string): Promise<boolean> {
  return (await db().eventRole.count({ where: { eventId, personId, role: 'host', accepted: true } })) > 0
}

export async function removeRoleHolder(tx: Tx, key: Key): Promise<boolean> {
  return (await tx.eventRole.deleteMany({ where: key })).count === 1
}

/** Deletes an accepted volunteer's `EventRole` row, copying their consent to be named to their `EventModerator` row. */
export async function deleteModeratorVolunteerRow(tx: Tx, eventId: string, personId: string): Promise<void> {
  const where = { eventId, personId, role: 'moderator' }
  const named = (await tx.eventRole.count({ where: { ...where, named: true } })) > 0
  await tx.eventRole.deleteMany({ where })
  if (named) await tx.eventModerator.updateMany({ where: { eventId, personId }, data: { named } })
}

/** A role at an event, and whether an organizer gave or accepted it. */
export type HeldRole = { eventId: string; role: EventRole; accepted: boolean }

/** Removes a person's roles at these events, except accepted moderator roles. Returns the removed roles. */
export async function removeRolesOf(
  tx: Tx,
  personId: string,
  eventId: string | { notOverAt: Date },
): Promise<HeldRole[]> {
  const at = typeof eventId === 'string' ? { eventId } : { event: { overAt: { gt: eventId.notOverAt } } }
  const rows = await tx.eventRole.findMany({
    where: { personId, ...at },
    select: { eventId: true, role: true, accepted: true },
    orderBy: [{ eventId: 'asc' }, { role: 'asc' }],
  })
  if (rows.length === 0) return []
  await tx.eventRole.deleteMany({ where: { personId, eventId: { in: rows.map((row) => row.eventId) } } })
  return rows.map((row) => ({ ...row, role: row.role as EventRole }))
}

/** The roles that a guest gets back by undoing their cancellation: all that no one else has taken since. */
export async function rolesToRestore(tx: Tx, event: Event, rsvp: Rsvp): Promise<EventRole[]> {
  if (rsvp.freedRoles.length === 0 || !rsvp.cancelledAt) return []
  const open = filterRestorableRoles(event, (await readRoleHoldersAndCounts(tx, event.id)).taken, rsvp.freedRoles)
  const newer = await tx.eventRole.findMany({ where: { eventId: event.id, createdAt: { gte: rsvp.cancelledAt } } })
  // Also restore a role that an organizer assigned, even if it is full, unless someone got it after the cancellation.
  const kept = rsvp.assignedRoles.filter((role) => !newer.some((other) => other.role === role))
  return eventRoles.filter((role) => open.includes(role) || kept.includes(role))
}

/** Prevents Undo from restoring a role that an organizer removed after the guest canceled. */
export async function preventRoleRestore(tx: Tx, { eventId, personId, role }: Key): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Rsvp" SET "freedRoles" = array_remove("freedRoles", ${role}), "assignedRoles" = array_remove("assignedRoles", ${role})
     WHERE "eventId" = ${eventId}::uuid AND "personId" = ${personId}::uuid AND ${role} = ANY("freedRoles")`
}

/** Whether someone has this role at the event, including a volunteer who isn't accepted yet. */
export async function holdsRole(tx: Tx, { eventId, personId, role }: Key): Promise<boolean> {
  if ((await tx.eventRole.count({ where: { eventId, personId, role } })) > 0) return true
  return role === 'moderator' && (await tx.eventModerator.count({ where: { eventId, personId } })) > 0
}

/** The roles that a person gives back if they cancel their RSVP. Moderators keep theirs. */
export async function listRolesLostOnCancel(eventId: string, personId: string): Promise<EventRole[]> {
  const rows = await db().eventRole.findMany({
    where: { eventId, personId, role: { not: 'moderator' } },
    select: { role: true },
  })
  return eventRoles.filter((role) => rows.some((row) => row.role === role))
}

/** The roles of a person at an event; a moderator who waits to be accepted has none yet. */
export async function listRolesOfPersonAtEvent(eventId: string, personId: string): Promise<EventRole[]> {
  const others = await listRolesLostOnCancel(eventId, personId)
  const moderates = (await db().eventModerator.count({ where: { eventId, personId } })) > 0
  return moderates ? ['moderator', ...others] : others
}

/** The event and person, if this email address has the role there; otherwise null. Doesn't find accepted moderators. */
export async function findRoleAssignmentByEmail(
  eventId: string,
  role: EventRole,
  email: string,
): Promise<{ event: Event; personId: string; hasRsvp: boolean } | null> {
  const row = await db().eventRole.findFirst({
    where: { eventId, role, person: { email, removedAt: null } },
    select: {
      event: true,
      personId: true,
      person: { select: { rsvps: { where: { eventId, status: { not: 'cancelled' } }, select: { id: true } } } },
    },
  })
  return row && { event: row.event, personId: row.personId, hasRsvp: row.person.rsvps.length > 0 }
}

/** The address and role of everyone with a role other than moderator, one entry per role. Skips blocked people. */
export async function listRoleRecipients(tx: Tx, eventId: string): Promise<{ email: string; role: EventRole }[]> {
  const rows = await tx.eventRole.findMany({
    where: { eventId, role: { not: 'moderator' }, person: { removedAt: null } },
    select: { role: true, person: { select: { email: true } } },
    orderBy: [{ personId: 'asc' }, { role: 'asc' }],
  })
  return rows.map((row) => ({ email: row.person.email, role: row.role as EventRole }))
}

export type EventWithWantedRoles = WantedRoles & {
  id: string
  slug: string
  title: string
  status: EventStatus
  startsAt: Date
  overAt: Date
  timeZone: string
  taken: Record<EventRole, number>
}

/** The next published events that ask for people in any role, soonest first. */
export async function listEventsWithWantedRoles(limit: number): Promise<EventWithWantedRoles[]> {
  const any = { gt: 0 }
  const rows = await db().event.findMany({
    where: {
      ...publishedAndUpcomingEvents(new Date()),
      OR: [{ wantedModerators: any }, { wantedNoteTakers: any }, { wantedHosts: any }, { wantedSpeakers: any }],
    },
    select: {
      ...{ id: true, slug: true, title: true, status: true, startsAt: true, overAt: true, timeZone: true },
      ...{ wantedModerators: true, wantedNoteTakers: true, wantedHosts: true, wantedSpeakers: true },
      roles: { select: { role: true } },
      _count: { select: { moderators: true, invited: true } },
    },
    orderBy: [{ startsAt: 'asc' }, { id: 'asc' }],
    take: limit,
  })
  return rows.map(({ roles, _count, ...event }) => ({
    ...event,
    taken: countPeoplePerRole(roles, _count.moderators + _count.invited),
  }))
}
