import { peopleMet } from '#domains/events/attendance/store'
import { type BreakColumns, noBreak } from '#domains/events/recurrence/rules-break'
import { hasNotesOrDraftSql } from '#domains/events/store-has-notes-sql'
import { db, type Tx } from '#lib/db/client'
import { Prisma, type Series } from '#lib/db/generated/client'

/** SQL: whether anything shows that event `e` took place. A draft of notes counts, so that in doubt no one is asked. */
const tookPlace = Prisma.sql`(${peopleMet} OR ${hasNotesOrDraftSql})`

/** SQL: the published events `e` of series `s` that are over. */
const pastDates = Prisma.sql`"Event" e WHERE e."seriesId" = s."id" AND event_is_published(e) AND e."overAt" <= clock_timestamp()`

const lastTwoDatesWereEmpty = Prisma.sql`(SELECT count(*) FILTER (WHERE NOT "tookPlace") = 2
  FROM (SELECT ${tookPlace} AS "tookPlace" FROM ${pastDates} ORDER BY e."startsAt" DESC LIMIT 2) latest)`

const ninetyDaysAgo = Prisma.sql`(clock_timestamp() - interval '90 days')`

/** SQL: whether audit entry `a` is an organizer's. The log doesn't keep roles, so it also counts if they lost the role since. */
const isByOrganizer = Prisma.sql`(EXISTS (SELECT FROM "Person" p WHERE p."id" = a."actorId" AND p."role" = 'organizer')
  OR EXISTS (SELECT FROM "AuditEntry" later WHERE later."at" >= a."at" AND later."act" = 'role-changed'
                AND later."subjectId" = a."actorId"::text))`

/** SQL: whether audit entry `a` is about series `s`, its dates or their notes. Stepping down hands over every series. */
const isAboutSeries = Prisma.sql`(a."subjectId" = s."id"::text
  OR a."subjectId" IN (SELECT "id"::text FROM "Event" WHERE "seriesId" = s."id")
  OR a."act" = 'role-changed' AND a."subjectId" = a."actorId"::text)`

const isLookedAfter = Prisma.sql`(s."lookedAfterAt" > ${ninetyDaysAgo}
  OR EXISTS (SELECT FROM "AuditEntry" a WHERE a."at" > ${ninetyDaysAgo} AND ${isAboutSeries} AND ${isByOrganizer}))`

const onlySeries = (id?: string) => (id ? Prisma.sql`AND s."id" = ${id}::uuid` : Prisma.empty)

/** The series that show no sign of a meeting or an organizer, and aren't yet quiet. `id` limits the list to one. */
export function listSeriesFallingQuiet(tx: Tx, id?: string): Promise<Series[]> {
  return tx.$queryRaw`
    SELECT s.* FROM "Series" s
     WHERE s."quietSince" IS NULL ${onlySeries(id)}
       AND NOT ${isLookedAfter} AND ${lastTwoDatesWereEmpty}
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
  data: Partial<Pick<Series, 'quietSince'> & BreakColumns>,
): Promise<Series> {
  return tx.series.update({ where: { id }, data })
}

/** Does nothing if an organizer has changed the break's end meanwhile. */
export async function clearBreak({ id, backOn }: Series, now: Date): Promise<void> {
  await db().series.updateMany({ where: { id, backOn }, data: { ...noBreak, lookedAfterAt: now } })
}

/** The series in which one of these times is set, oldest first. */
export function listSeriesWith(since: 'quietSince' | 'breakSince'): Promise<Series[]> {
  return db().series.findMany({ where: { [since]: { not: null } }, orderBy: { id: 'asc' } })
}
