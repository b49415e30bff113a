import type { CoverColumns } from '#domains/events/store'
import { isUpcoming } from '#domains/events/store'
import type { SeriesPrivacy } from '#domains/site/rules-inherited-privacy'
import { db, readDatabaseTime, type Tx } from '#lib/db/client'
import type { Event, Series } from '#lib/db/generated/client'
import type { SeriesFields } from './rules.ts'
import type { BreakColumns } from './rules-break.ts'

/** The columns of a series that organizers edit. */
export type SeriesRow = SeriesFields & {
  rule: string
  firstDate: string
  fromDate: string
  ahead: number
  publishes: boolean
  inviteDays: number | null
  /** Saving a series says that it goes on, so it is no longer quiet. */
  quietSince?: null
} & Partial<SeriesPrivacy>

export async function createSeries(
  tx: Tx,
  series: SeriesRow & Partial<CoverColumns> & { id: string },
): Promise<Series> {
  return tx.series.create({ data: series })
}

export type LockedSeries = { series: Series; now: Date }

/** Locks a series until commit and reads it. To avoid deadlocks, call this before locking any of its events. */
export async function lockSeries(tx: Tx, id: string): Promise<LockedSeries | null> {
  await tx.$queryRaw`SELECT "id" FROM "Series" WHERE "id" = ${id}::uuid FOR NO KEY UPDATE`
  const series = await tx.series.findUnique({ where: { id } })
  return series && { series, now: await readDatabaseTime(tx) }
}

/** Saves an edit of a series, and increments its revision. The caller must hold the lock on the Series row. */
export async function updateSeries(
  tx: Tx,
  id: string,
  series: Partial<SeriesRow & { skipped: string[] }>,
  now: Date,
): Promise<Series> {
  return tx.series.update({ where: { id }, data: { ...series, revision: { increment: 1 }, updatedAt: now } })
}

/** Saves a series' skipped dates that have no event row. A skipped event is marked in its own row (`skippedFrom`). */
export async function setSkippedDates(tx: Tx, id: string, skipped: readonly string[]): Promise<Series> {
  return tx.series.update({ where: { id }, data: { skipped: [...skipped] } })
}

export async function findSeries(id: string): Promise<Series | null> {
  return db().series.findUnique({ where: { id } })
}

type Listed = Pick<
  Series,
  'id' | 'title' | 'rule' | 'firstDate' | 'startTime' | 'endTime' | 'timeZone' | 'quietSince' | keyof BreakColumns
> & {
  next: Date | null
  upcoming: number
}

/** All series with their next event, the soonest first. */
export async function listSeries(): Promise<Listed[]> {
  return db().$queryRaw<Listed[]>`
    SELECT s."id", s."title", s."rule", s."firstDate", s."startTime", s."endTime", s."timeZone", s."quietSince", s."breakSince",
      s."breakFrom", s."backOn", e."next", coalesce(e."upcoming", 0) AS "upcoming"
      FROM "Series" s
      LEFT JOIN LATERAL (
        SELECT min("startsAt") AS "next", count(*)::int AS "upcoming" FROM "Event" e
         WHERE "seriesId" = s."id" AND NOT event_is_canceled(e) AND "skippedFrom" IS NULL
           AND ${isUpcoming}) e ON true
     ORDER BY e."next" NULLS LAST, s."id" LIMIT 500`
}

/** The ids of all series, sorted, which is the order to lock them in. */
export async function listSeriesIds(): Promise<string[]> {
  return (await db().series.findMany({ select: { id: true }, orderBy: { id: 'asc' } })).map(({ id }) => id)
}

/** An event of a series. `seriesDate` is its day by the series' rule, even if the event was moved. */
export type Occurrence = Event & { seriesDate: string }

/** The events of a series, in the order of its days. */
export async function listOccurrences(tx: Tx, seriesId: string): Promise<Occurrence[]> {
  const events = await tx.event.findMany({ where: { seriesId }, orderBy: { seriesDate: 'asc' } })
  return events.flatMap((event) => (event.seriesDate === null ? [] : [{ ...event, seriesDate: event.seriesDate }]))
}

/** Locks the events of a series until commit. */
export async function lockOccurrences(tx: Tx, seriesId: string): Promise<void> {
  await tx.$queryRaw`
    SELECT "id" FROM "Event" WHERE "seriesId" = ${seriesId}::uuid ORDER BY "id" FOR NO KEY UPDATE`
}

/** Locks a series, then its events. */
export async function lockSeriesAndEvents(tx: Tx, id: string): Promise<LockedSeries | null> {
  const locked = await lockSeries(tx, id)
  if (locked) await lockOccurrences(tx, id)
  return locked
}

/** Locks the series that an event belongs to, then all events of that series. Null if the event is in no series. */
export async function lockSeriesOfEvent(tx: Tx, eventId: string): Promise<Series | null> {
  const event = await tx.event.findUnique({ where: { id: eventId }, select: { seriesId: true } })
  return (event?.seriesId && (await lockSeriesAndEvents(tx, event.seriesId))?.series) || null
}

export async function setSeriesDateOfEvents(tx: Tx, events: readonly Occurrence[]): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Event" e SET "seriesDate" = n.day
      FROM unnest(${events.map(({ id }) => id)}::uuid[], ${events.map(({ seriesDate }) => seriesDate)}::text[]) AS n(id, day)
     WHERE e."id" = n.id AND e."seriesDate" <> n.day`
}

/** Records which settings of an event were edited, so that edits of its series do not change them. */
export async function markSettingsOverridden(tx: Tx, eventId: string, parts: readonly string[]): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Event" SET "ownFields" = ARRAY(SELECT DISTINCT part FROM unnest("ownFields" || ${[...parts]}::text[]) part)
     WHERE "id" = ${eventId}::uuid`
}

/** Whether an event of a series has an RSVP that is not canceled. */
export async function hasRsvps(tx: Tx, seriesId: string): Promise<boolean> {
  return (await tx.rsvp.count({ where: { event: { seriesId }, status: { not: 'cancelled' } }, take: 1 })) > 0
}

/** Deletes a series. Its events stay as single ones. */
export async function deleteSeries(tx: Tx, id: string): Promise<void> {
  await tx.event.updateMany({
    where: { seriesId: id },
    data: { seriesDate: null, skippedFrom: null, skippedForBreak: false, ownFields: [] },
  })
  await tx.series.delete({ where: { id } })
}
