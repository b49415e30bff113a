import { averageRatingOf } from '#domains/board/view/ratings'
import { hasCheckIns, isAttendanceKnown, knownVisits } from '#domains/events/attendance/store'
import { getEventsById } from '#domains/events/lists/queries'
import { checkMaySeeGuests } from '#domains/events/roles/queries'
import type { EventView } from '#domains/events/view'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { idArrayParameterSql, prepared } from '#lib/db/prepared-statements'
import type { PagePosition } from '#lib/paging'
import { readRatings } from './feedback.ts'

/** Statistics for a past event. The numbers of seats taken and of attendees are in `event.going` and `event.came`. */
export type Turnout = {
  event: EventView
  /** How many attendees are known to have come before, and how many are new. Null if the records can't tell. */
  people: { returning: number; first: number } | null
  /** The number of topics discussed on the board, or else in the notes. Null if there are neither. */
  topics: number | null
  /** The average rating. Null if too few people rated the event. */
  rating: number | null
}

export type TurnoutPage = PagePosition & { events: Turnout[] }

const perPage = 12

/** SQL for `wasReached` (lib/domains/board/rules/going-back.ts), about topic `t`. */
const wasReachedSql = Prisma.sql`(t."status" = 'discussed' OR t."status" IN ('open', 'parked') AND t."spentMs" > 0
  AND EXISTS (SELECT FROM "Line" l JOIN "Topic" part ON part."boardId" = l."boardId" AND part."id" = l."topicId"
    WHERE l."boardId" = t."boardId" AND t."id" IN (part."id", part."mergedInto") AND NOT l."hidden" AND NOT l."removed"))`

/** One page of past events with their statistics, latest first. Empty for everyone but organizers. */
export async function getTurnout(actor: Actor, wanted: number): Promise<TurnoutPage> {
  if (!isOrganizer(actor)) return { events: [], page: 1, pages: 1 }
  const { ids, page, pages } = await readPastEventsPage(wanted)
  const [past, counts, ratings] = await Promise.all([
    getEventsById(actor, ids),
    readTurnoutCounts(ids),
    readRatings(ids),
  ])
  const events = past.map((event) => {
    const { returning = 0, first = 0, topics = null, comparable = false } = counts.get(event.id) ?? {}
    const known = returning + first
    // A head count entered in the notes overrides the attendance records. If that count is below the number of recorded
    // attendees, the two conflict, so don't show the numbers of returning and new guests.
    const people = comparable && known > 0 && known <= (event.came ?? 0) ? { returning, first } : null
    const rated = ratings.get(event.id)
    return { event, people, topics, rating: rated ? averageRatingOf(rated) : null }
  })
  return { events, page, pages }
}

/** How many topics are on an event's board. Only organizers and the event's moderators may see the number. */
export async function getTopicCount(actor: Actor, eventId: string): Promise<number> {
  if (!isOrganizer(actor) && !(await checkMaySeeGuests(actor, eventId)).ok) return 0
  return db().topic.count({ where: { boardId: eventId, hidden: false, status: { notIn: ['merged', 'removed'] } } })
}

/** Chooses the page as `pageOf` does, but in SQL, which saves a statement. */
async function readPastEventsPage(wanted: number): Promise<PagePosition & { ids: string[] }> {
  const [found] = await db().$queryRaw<(PagePosition & { ids: string[] })[]>`
    WITH past AS (SELECT "id", "startsAt" FROM "Event" e WHERE event_is_published(e) AND "overAt" <= ${new Date()})
    SELECT pages, page, ARRAY(
      SELECT "id"::text FROM past ORDER BY "startsAt" DESC, "id" DESC LIMIT ${perPage} OFFSET (page - 1) * ${perPage}) AS ids
      FROM (SELECT greatest(1, ceil(count(*) / ${perPage}::numeric))::int AS pages FROM past) counted,
           LATERAL (SELECT least(${wanted}::numeric, pages)::int AS page) chosen`
  return found ?? { ids: [], page: 1, pages: 1 }
}

type Counts = { id: string; returning: number; first: number; topics: number | null; comparable: boolean }

/**
 * Counts the returning and first-time guests of each event. A guest is returning if they are known to have attended an
 * earlier event. A guest whose only earlier seats were at events without check-in counts as neither.
 * `comparable` says that attendance was counted at this event and at an earlier one, if there is any. Without earlier
 * records, every guest would look new.
 */
async function readTurnoutCounts(ids: readonly string[]): Promise<Map<string, Counts>> {
  const rows = await db().$queryRaw<Counts[]>`
    ${prepared} WITH held AS MATERIALIZED (
      SELECT e."id", e."startsAt", ${isAttendanceKnown} AS "counted", ${hasCheckIns} AS "checkedIn" FROM "Event" e
       WHERE event_is_published(e) AND e."startsAt" <= now()),
    guests AS (SELECT DISTINCT v."eventId", v."personId" FROM ${knownVisits} v
       WHERE v."eventId" = ANY(${idArrayParameterSql(ids)})),
    visits AS (
      SELECT v."personId", v."eventId", true AS "sure" FROM ${knownVisits} v WHERE v."personId" IN (SELECT "personId" FROM guests)
      UNION ALL SELECT r."personId", r."eventId", false FROM "Rsvp" r
       WHERE r."personId" IN (SELECT "personId" FROM guests) AND r."status" = 'going'),
    since AS MATERIALIZED (
      SELECT v."personId", min(h."startsAt") FILTER (WHERE v."sure") AS "surely",
             min(h."startsAt") FILTER (WHERE v."sure" OR NOT h."checkedIn") AS "maybe"
        FROM visits v JOIN held h ON h."id" = v."eventId" GROUP BY v."personId")
    SELECT e."id", count(*) FILTER (WHERE s."surely" < e."startsAt")::int AS "returning",
           count(*) FILTER (WHERE s."maybe" = e."startsAt")::int AS "first",
           e."counted" AND coalesce((SELECT bool_or(h."counted") FROM held h WHERE h."startsAt" < e."startsAt"), true) AS "comparable",
           coalesce(
             nullif((SELECT count(*) FROM "Topic" t WHERE t."boardId" = e."id" AND ${wasReachedSql} AND NOT t."hidden"), 0),
             nullif((SELECT count(*) FROM "NotesTopic" t WHERE t."eventId" = e."id"), 0))::int AS "topics"
      FROM held e LEFT JOIN guests g ON g."eventId" = e."id" LEFT JOIN since s ON s."personId" = g."personId"
     WHERE e."id" = ANY(${idArrayParameterSql(ids)}) GROUP BY e."id", e."startsAt", e."counted"`
  return new Map(rows.map((row) => [row.id, row]))
}
