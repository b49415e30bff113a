import { peopleMet } from '#domains/events/attendance/store'
import { db, type Tx } from '#lib/db/client'
import { Prisma, type Series } from '#lib/db/generated/client'

/** SQL: whether anything shows that event `e` took place. A draft of notes counts, so that in doubt no one is asked. */
const tookPlace = Prisma.sql`(${peopleMet} OR EXISTS (SELECT FROM "Notes" n WHERE n."eventId" = e."id"))`

/** SQL: the published events `e` of series `s` that are over. */
const pastDates = Prisma.sql`"Event" e WHERE e."seriesId" = s."id" AND event_is_published(e) AND e."overAt" <= clock_timestamp()`

const lastTwoDatesWereEmpty = Prisma.sql`(SELECT count(*) FILTER (WHERE NOT "tookPlace") = 2
  FROM (SELECT ${tookPlace} AS "tookPlace" FROM ${pastDates} ORDER BY e."startsAt" DESC LIMIT 2) latest)`

/**
 * SQL: whether an organizer did anything in the last 90 days. The log doesn't keep roles, so two acts count whoever did
 * them: the step down of a former organizer, and an import on the command line.
 */
const organizerWasActive = Prisma.sql`EXISTS (SELECT FROM "AuditEntry" a LEFT JOIN "Person" p ON p."id" = a."actorId"
  WHERE a."at" > clock_timestamp() - interval '90 days' AND (p."role" = 'organizer' OR a."act" IN ('role-changed', 'files-imported')))`

const onlySeries = (id?: string) => (id ? Prisma.sql`AND s."id" = ${id}::uuid` : Prisma.empty)

/** The series that show no sign of a meeting or an organizer, and aren't yet quiet or on a break. `id` limits the list to one. */
export function listSeriesFallingQuiet(tx: Tx, id?: string): Promise<Series[]> {
  return tx.$queryRaw`
    SELECT s.* FROM "Series" s
     WHERE s."quietSince" IS NULL AND s."breakSince" IS NULL ${onlySeries(id)}
       AND NOT ${organizerWasActive} AND ${lastTwoDatesWereEmpty}
     ORDER BY s."id"`
}

/** The quiet series whose group has met since. */
export function listQuietSeriesThatMet(): Promise<{ id: string }[]> {
  return db().$queryRaw`
    SELECT s."id" FROM "Series" s
     WHERE s."quietSince" IS NOT NULL AND EXISTS (SELECT FROM ${pastDates} AND e."overAt" > s."quietSince" AND ${tookPlace})`
}

/** The series keeps its revision, since no form has these fields. */
export function saveActivity(
  tx: Tx,
  id: string,
  data: Partial<Pick<Series, 'quietSince' | 'breakSince'>>,
): Promise<Series> {
  return tx.series.update({ where: { id }, data })
}

/** The series in which one of these times is set, oldest first. */
export function listSeriesWith(since: 'quietSince' | 'breakSince'): Promise<Series[]> {
  return db().series.findMany({ where: { [since]: { not: null } }, orderBy: { id: 'asc' } })
}
