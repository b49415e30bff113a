import { publishedEvents } from '#domains/events/rules-status'
import { guestStateSql } from '#domains/events/store-guest-state-sql'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { alphabeticalSql } from '#lib/db/site-language'

/** Makes a person a regular of a series. Returns false if they already were one. */
export async function addRegular(tx: Tx, seriesId: string, personId: string, now: Date): Promise<boolean> {
  const made = await tx.seriesRegular.createMany({
    data: [{ seriesId, personId, createdAt: now }],
    skipDuplicates: true,
  })
  return made.count === 1
}

export async function removeRegular(tx: Tx, seriesId: string, personId: string): Promise<void> {
  await tx.seriesRegular.deleteMany({ where: { seriesId, personId } })
}

export async function removeRegularFromAllSeries(tx: Tx, personId: string): Promise<void> {
  await tx.seriesRegular.deleteMany({ where: { personId } })
}

export async function isRegular(tx: Tx, seriesId: string, personId: string): Promise<boolean> {
  return (await tx.seriesRegular.count({ where: { seriesId, personId } })) > 0
}

/** Whether a series exists and has a published event. Members can see only such series. */
export async function isSeriesPublic(tx: Tx, seriesId: string): Promise<boolean> {
  return (await tx.event.count({ where: { seriesId, ...publishedEvents } })) > 0
}

/** The ids of a series' published events that have not started, soonest first. */
export async function listUpcomingEventIds(tx: Tx, seriesId: string, now: Date): Promise<string[]> {
  const where = { seriesId, ...publishedEvents, startsAt: { gt: now } }
  return (await tx.event.findMany({ where, select: { id: true }, orderBy: { startsAt: 'asc' } })).map(({ id }) => id)
}

/**
 * The regulars of an event's series who have no RSVP to it, or canceled theirs before they became regulars. Longest-standing
 * first. `only` limits the result to one person.
 */
export async function listRegularsToSeat(tx: Tx, eventId: string, only?: string): Promise<string[]> {
  const rows = await tx.$queryRaw<{ personId: string }[]>`
    SELECT g."personId" FROM "SeriesRegular" g JOIN "Event" e ON e."seriesId" = g."seriesId"
      LEFT JOIN "Rsvp" r ON r."eventId" = e."id" AND r."personId" = g."personId"
     WHERE e."id" = ${eventId}::uuid ${only ? Prisma.sql`AND g."personId" = ${only}::uuid` : Prisma.empty}
       AND (r."id" IS NULL OR ${guestStateSql('r')} = 'cancelled' AND r."cancelledAt" < g."createdAt")
     ORDER BY g."createdAt", g."personId"`
  return rows.map(({ personId }) => personId)
}

/** Lets someone count as a regular since they first canceled an upcoming date, so that `listRegularsToSeat` books none of those. */
export async function keepCanceledDates(tx: Tx, seriesId: string, personId: string): Promise<void> {
  await tx.$executeRaw`
    UPDATE "SeriesRegular" g SET "createdAt" = least(g."createdAt", (
      SELECT date_trunc('milliseconds', min(r."cancelledAt")) FROM "Rsvp" r JOIN "Event" e ON e."id" = r."eventId"
       WHERE r."personId" = g."personId" AND r."status" = 'cancelled' AND e."seriesId" = g."seriesId" AND e."startsAt" > now()))
     WHERE g."seriesId" = ${seriesId}::uuid AND g."personId" = ${personId}::uuid`
}

/** Copies the time zone from the person's latest RSVP, since a regular's RSVP is made without a browser. */
export async function copyTimeZoneFromLatestRsvp(tx: Tx, rsvpId: string): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Rsvp" r SET "timeZone" = (
      SELECT o."timeZone" FROM "Rsvp" o WHERE o."personId" = r."personId" AND o."timeZone" IS NOT NULL
       ORDER BY o."createdAt" DESC LIMIT 1)
     WHERE r."id" = ${rsvpId}::uuid`
}

type Listed = { id: string; title: string; rule: string; regular: boolean }

/** The series with upcoming published events, and those of which the person is a regular. */
export async function listSeriesForMember(personId: string): Promise<Listed[]> {
  return db().$queryRaw<Listed[]>`
    SELECT s."id", s."title", s."rule", g."personId" IS NOT NULL AS "regular"
      FROM "Series" s LEFT JOIN "SeriesRegular" g ON g."seriesId" = s."id" AND g."personId" = ${personId}::uuid
     WHERE g."personId" IS NOT NULL OR EXISTS (
       SELECT 1 FROM "Event" e
        WHERE e."seriesId" = s."id" AND event_is_published_and_upcoming(e, clock_timestamp()))
     ORDER BY ${alphabeticalSql('s."title"')}, s."id" LIMIT 100`
}
