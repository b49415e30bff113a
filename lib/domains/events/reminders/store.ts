import { eventOrganizersSql } from '#domains/events/roles/store-organizers'
import {
  type OptionalMail,
  type Reminder,
  recentSeatMs,
  reminderTimes,
  resendAfterDelayMs,
  type SiteReminderSetting,
} from '#domains/events/rules-reminders'
import { isWaiting } from '#domains/events/seats-and-waitlist/store-rsvp-updates'
import { sqlInterval } from '#domains/events/store'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

const columns = {
  week: Prisma.raw('"weekReminder"'),
  day: Prisma.raw('"dayReminder"'),
  hour: Prisma.raw('"hourReminder"'),
}

const hasNoSeatLimit = Prisma.sql`e."capacity" IS NULL AND (NOT e."separateSeats" OR e."onlineSeats" IS NULL)`

/** SQL: whether event `e` has no limit on seats, on a site that has turned the switch `all-without-seat-limit` off. */
const hasFewerRemindersSql = Prisma.sql`(${hasNoSeatLimit}
  AND EXISTS (SELECT 1 FROM "Site" s WHERE 'all-without-seat-limit' = ANY(s."mutedReminders")))`

/** Whether an event skips the reminder a week before, and the question “Still coming?”. */
export async function hasFewerReminders(eventId: string): Promise<boolean> {
  const rows = await db().$queryRaw<
    unknown[]
  >`SELECT 1 FROM "Event" e WHERE e."id" = ${eventId}::uuid AND ${hasFewerRemindersSql}`
  return rows.length > 0
}

/** SQL: whether neither event `e` nor the site has switched this reminder off. */
const isSwitchedOn = (reminder: Reminder) => Prisma.sql`NOT ${reminder} = ANY(e."mutedReminders")
  AND NOT EXISTS (SELECT 1 FROM "Site" s WHERE ${reminder} = ANY(s."mutedReminders"))`

/** The rule for every two weeks has `INTERVAL=2` before `BYDAY`. */
const isInWeeklySeries = Prisma.sql`EXISTS (SELECT 1 FROM "Series" s WHERE s."id" = e."seriesId" AND s."rule" LIKE 'FREQ=WEEKLY;BYDAY=%')`

/**
 * SQL: whether regulars get no reminder a day before event `e`. At a weekly call without a seat limit, they know the day, and
 * have no trip to plan or seat to release.
 */
const regularsSkipDayReminderSql = Prisma.sql`(e."mode" = 'online' AND ${hasNoSeatLimit} AND ${isSwitchedOn('hour')}
  AND ${isInWeeklySeries})`

const isRegular = Prisma.sql`EXISTS (SELECT 1 FROM "SeriesRegular" g WHERE g."seriesId" = e."seriesId" AND g."personId" = r."personId")`

/** Whether regulars get no reminder a day before this event, or without an id, before some upcoming event. */
export async function regularsSkipDayReminder(eventId: string | null): Promise<boolean> {
  const which = eventId ? Prisma.sql`e."id" = ${eventId}::uuid` : Prisma.sql`event_is_published_and_upcoming(e, now())`
  const rows = await db().$queryRaw<unknown[]>`
    SELECT 1 FROM "Event" e WHERE ${which} AND ${regularsSkipDayReminderSql} LIMIT 1`
  return rows.length > 0
}

/** In SQL: whether this reminder is due for the event `e`, and not switched off. */
export const isReminderDueSql = (reminder: Reminder): Prisma.Sql => Prisma.sql`event_is_published(e)
  AND e."startsAt" <= clock_timestamp() + ${sqlInterval(reminderTimes[reminder].from)}
  AND e."startsAt" > clock_timestamp() + ${sqlInterval(reminderTimes[reminder].until)}
  ${reminder === 'week' ? Prisma.sql`AND NOT ${hasFewerRemindersSql}` : Prisma.empty}
  AND ${isSwitchedOn(reminder)}`

/** SQL: whether RSVP `r` was already sent this reminder for the current date of event `e`. */
const isReminded = (reminder: Reminder) =>
  Prisma.sql`coalesce(r.${columns[reminder]} > e."startsAt" - ${sqlInterval(resendAfterDelayMs[reminder])}, false)`

/** SQL: whether guest `r` confirmed that they are still coming, for the current date of event `e`. */
export const isStillComing = Prisma.sql`(r."keptAt" IS NOT NULL AND r."status" = 'going'
  AND (r."dayReminder" IS NULL OR ${isReminded('day')}))`

/**
 * SQL: whether email `m`, which confirmed a seat at event `e`, makes this reminder needless. A regular's calendar invite
 * replaces the reminder a week before. Records of emails are deleted after 30 days, so an older invite replaces nothing.
 */
function replacesReminder(reminder: Reminder): Prisma.Sql {
  const isRecent = Prisma.sql`m."createdAt" > e."startsAt" - ${sqlInterval(reminderTimes[reminder].from + recentSeatMs[reminder])}`
  if (reminder !== 'week') return isRecent
  return Prisma.sql`(${isRecent} OR (m."payload"->>'remindsOf')::timestamptz > e."startsAt" - ${sqlInterval(resendAfterDelayMs.week)})`
}

/** SQL: whether person `p` has a role at event `e`, or organizes it. An offer to moderate is no role yet. */
const hasRole = Prisma.sql`(EXISTS (SELECT FROM "EventModerator" h WHERE h."eventId" = e."id" AND h."personId" = p."id")
  OR EXISTS (SELECT FROM "EventRole" h WHERE h."eventId" = e."id" AND h."personId" = p."id" AND h."role" <> 'moderator')
  OR EXISTS (SELECT FROM "ModeratorInvitation" h WHERE h."eventId" = e."id" AND h."email" = p."email")
  OR EXISTS (SELECT FROM ${eventOrganizersSql} h WHERE h."eventId" = e."id" AND h."personId" = p."id"))`

/** SQL: whether someone waits for the kind of seat that RSVP `r` has at event `e`. */
const othersWaitForSeat = Prisma.sql`EXISTS (SELECT FROM "Rsvp" q WHERE q."eventId" = e."id" AND ${isWaiting}
  AND (NOT e."separateSeats" OR coalesce(q."wantedMode", q."mode", 'in-person') = coalesce(r."mode", 'in-person')))`

/** SQL: whether the settings of person `p` allow this reminder of RSVP `r`. They can't stop one that others depend on. */
const wantsReminderSql = (reminder: Reminder) =>
  Prisma.sql`(p."wantsReminders" OR ${hasRole} ${reminder === 'day' ? Prisma.sql`OR ${othersWaitForSeat}` : Prisma.empty})`

export async function wantsReminder(rsvpId: string, reminder: Reminder): Promise<boolean> {
  const rows = await db().$queryRaw<unknown[]>`
    SELECT 1 FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId" JOIN "Person" p ON p."id" = r."personId"
     WHERE r."id" = ${rsvpId}::uuid AND ${wantsReminderSql(reminder)}`
  return rows.length > 0
}

/**
 * Marks guests who are due a reminder as reminded, and returns them. It skips rows that another worker has locked, so
 * no one is reminded twice. The day-before reminder asks “Still coming?”, so it clears any earlier answer.
 */
export async function markDueGuestsReminded(
  tx: Tx,
  reminder: Reminder,
  limit: number,
): Promise<{ rsvpId: string; email: string }[]> {
  const { from } = reminderTimes[reminder]
  const sent = columns[reminder]
  return tx.$queryRaw`
    WITH due AS (
      SELECT r."id", e."startsAt", p."email" FROM "Event" e
        JOIN "Rsvp" r ON r."eventId" = e."id" JOIN "Person" p ON p."id" = r."personId"
       WHERE ${isReminderDueSql(reminder)} AND r."status" = 'going' AND NOT ${isReminded(reminder)}
         AND ${wantsReminderSql(reminder)}
         ${reminder === 'day' ? Prisma.sql`AND NOT (${regularsSkipDayReminderSql} AND ${isRegular})` : Prisma.empty}
         -- Skip guests who were imported after the reminder became due, so that an import triggers no reminders.
         AND (r."importedFrom" IS NULL OR r."createdAt" < e."startsAt" - ${sqlInterval(from)})
         AND NOT EXISTS (
           SELECT 1 FROM "OutgoingMail" m
            WHERE m."recipient" = p."email" AND m."kind" IN ('rsvp-confirmed', 'rsvp-seated')
              AND ${replacesReminder(reminder)} AND m."payload"->>'rsvpId' = r."id"::text)
       ORDER BY r."id" LIMIT ${limit} FOR NO KEY UPDATE OF r SKIP LOCKED)
    UPDATE "Rsvp" r SET ${sent} = due."startsAt"${reminder === 'day' ? Prisma.sql`, "keptAt" = NULL` : Prisma.empty} FROM due WHERE r."id" = due."id"
    RETURNING r."id" AS "rsvpId", due."email"`
}

/** Marks a reminder as not sent, because its email was dropped. It is sent when it is due again. */
export async function markReminderUnsent(rsvpId: string, reminder: Reminder): Promise<void> {
  await db().$executeRaw`UPDATE "Rsvp" SET ${columns[reminder]} = NULL WHERE "id" = ${rsvpId}::uuid`
}

/** Switches a reminder off or on for one event. Returns false if there is no such event. */
export async function setReminderMutedForEvent(
  tx: Tx,
  id: string,
  reminder: SiteReminderSetting,
  muted: boolean,
): Promise<boolean> {
  const count = await tx.$executeRaw`
    UPDATE "Event" SET "mutedReminders" = array_remove("mutedReminders", ${reminder})
      || CASE WHEN ${muted} THEN ARRAY[${reminder}] ELSE '{}' END WHERE "id" = ${id}::uuid`
  return count === 1
}

/** Switches a reminder off or on for all events. Returns false if the site has no settings yet. */
export async function setReminderMutedForSite(tx: Tx, reminder: SiteReminderSetting, muted: boolean): Promise<boolean> {
  const count = await tx.$executeRaw`
    UPDATE "Site" SET "mutedReminders" = array_remove("mutedReminders", ${reminder})
      || CASE WHEN ${muted} THEN ARRAY[${reminder}] ELSE '{}' END`
  return count === 1
}

/** The reminders that are switched off for the whole site. */
export async function readMutedReminders(): Promise<string[]> {
  const site = await db().site.findFirst({ select: { mutedReminders: true } })
  return site?.mutedReminders ?? []
}

export type ReminderCounts = Record<OptionalMail | 'kept', number>

/** How many guests of an event got each reminder for its date, and how many said that they are still coming. */
export async function countReminders(eventId: string): Promise<ReminderCounts> {
  const rows = await db().$queryRaw<ReminderCounts[]>`
    SELECT count(*) FILTER (WHERE ${isReminded('week')})::int AS week, count(*) FILTER (WHERE ${isReminded('day')})::int AS day,
           count(*) FILTER (WHERE ${isReminded('hour')})::int AS hour, count(r."thankedAt")::int AS thanks,
           count(*) FILTER (WHERE ${isStillComing})::int AS kept
      FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId" WHERE e."id" = ${eventId}::uuid`
  return rows[0] ?? { week: 0, day: 0, hour: 0, thanks: 0, kept: 0 }
}

export async function markStillComing(tx: Tx, rsvpId: string, now: Date): Promise<void> {
  await tx.rsvp.update({ where: { id: rsvpId }, data: { keptAt: now } })
}
