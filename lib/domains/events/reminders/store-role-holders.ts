import type { EventRole } from '#domains/events/roles/rules'
import { listRolesOfPersonAtEvent } from '#domains/events/roles/store'
import { eventOrganizersSql } from '#domains/events/roles/store-organizers'
import { type Reminder, recentSeatMs, reminderTimes, resendAfterDelayMs } from '#domains/events/rules-reminders'
import { sqlInterval } from '#domains/events/store'
import { db, type Tx } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { Prisma } from '#lib/db/generated/client'
import { isReminderDueSql } from './store.ts'

export type RoleReminderRecipient = { eventId: string; startsAt: Date; email: string }

/**
 * Finds role holders and invited moderators who have no seat and are due a reminder. The day-before reminder also goes
 * to the event's organizers. Skips anyone who already got this reminder, or who recently got the email about their
 * role. A lock makes other workers wait until commit.
 */
export async function findRoleHoldersToRemind(
  tx: Tx,
  reminder: Reminder,
  limit: number,
): Promise<RoleReminderRecipient[]> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended('remind-helpers', 0))`
  return tx.$queryRaw<RoleReminderRecipient[]>`
    SELECT e."id" AS "eventId", e."startsAt", h."email" FROM "Event" e JOIN (
        SELECT r."eventId", p."email" FROM (
            SELECT "eventId", "personId" FROM "EventModerator"
            UNION SELECT "eventId", "personId" FROM "EventRole" WHERE "role" <> 'moderator') r
          JOIN "Person" p ON p."id" = r."personId" AND p."removedAt" IS NULL
        ${reminder === 'day' ? Prisma.sql`UNION SELECT "eventId", "email" FROM ${eventOrganizersSql} g` : Prisma.empty}
        UNION SELECT "eventId", "email" FROM "ModeratorInvitation") h ON h."eventId" = e."id"
     WHERE ${isReminderDueSql(reminder)}
       AND NOT EXISTS (
         SELECT 1 FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"
          WHERE r."eventId" = e."id" AND r."status" = 'going' AND p."email" = h."email")
       AND NOT EXISTS (
         SELECT 1 FROM "OutgoingMail" m
          WHERE m."recipient" = h."email" AND m."payload"->>'eventId' = e."id"::text AND m."droppedAt" IS NULL
            AND CASE m."kind" WHEN 'role-reminder' THEN m."payload"->>'reminder' = ${reminder}
                AND (m."payload"->>'startsAt')::timestamptz > e."startsAt" - ${sqlInterval(resendAfterDelayMs[reminder])}
              ELSE m."kind" IN ('event-role-assigned', 'moderator-chosen', 'organizer-invited')
                AND m."createdAt" > e."startsAt" - ${sqlInterval(reminderTimes[reminder].from + recentSeatMs[reminder])} END)
     ORDER BY e."id", h."email" LIMIT ${limit}`
}

/** A person's roles at an event, for a reminder. Null if they have none, or have a seat and get the guests' emails. */
export async function findRoleHolderWithoutSeat(
  eventId: string,
  email: string,
): Promise<{ event: Event; roles: EventRole[]; invited: boolean } | null> {
  const event = await db().event.findUnique({ where: { id: eventId }, include: { invited: { where: { email } } } })
  if (!event) return null
  const seat = { where: { eventId, status: 'going' as const }, select: { id: true } }
  const person = await db().person.findUnique({ where: { email }, select: { id: true, removedAt: true, rsvps: seat } })
  if (person?.removedAt || (person?.rsvps.length ?? 0) > 0) return null
  const roles = person ? await listRolesOfPersonAtEvent(eventId, person.id) : []
  const invited = event.invited.length > 0
  if (roles.length > 0) return { event, roles, invited: false }
  return invited ? { event, roles: ['moderator'], invited } : null
}

/** Whether someone waits for a seat, for approval, or has an offer to accept. */
export async function hasWaitingRsvp(eventId: string, email: string): Promise<boolean> {
  return (await db().rsvp.count({ where: { eventId, person: { email }, status: 'waitlisted' } })) > 0
}

export async function isUnacceptedHost(eventId: string, email: string): Promise<boolean> {
  return (await db().eventRole.count({ where: { eventId, person: { email }, role: 'host', accepted: false } })) > 0
}
