import type { EventStatus } from '#domains/events/rules-status'
import type { DiscussedTitle } from '#domains/search/rules-title-similarity'
import { forceTrigramIndex, isSimilarTitle, titleSimilaritySql } from '#domains/search/store'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

export async function readBoardEventStatus(tx: Tx, boardId: string): Promise<{ status: EventStatus } | null> {
  return tx.event.findUnique({ where: { id: boardId }, select: { status: true } })
}

const title = Prisma.raw('title')

/**
 * The topics on a board whose titles are similar to `words`, most similar first. Leaves out hidden, removed and merged
 * topics, and those that are secret until the meeting starts.
 */
export async function findSimilarBoardTopics(
  tx: Tx,
  boardId: string,
  words: string,
  limit: number,
): Promise<{ topicId: string; title: string }[]> {
  return tx.$queryRaw<{ topicId: string; title: string }[]>`
    SELECT id AS "topicId", title FROM "Topic"
    WHERE "boardId" = ${boardId}::uuid AND NOT hidden AND status NOT IN ('removed', 'merged') AND ${isSimilarTitle(title, words)}
      AND ("carriedTopicId" IS NOT NULL OR NOT EXISTS (
        SELECT 1 FROM "Board" b WHERE b.id = "boardId" AND b."topicsHidden" AND b.stage = 'before'))
    ORDER BY ${titleSimilaritySql(title, words)} DESC, position LIMIT ${limit}`
}

/** A topic from an earlier event with published notes. `date` is the day of the event (YYYY-MM-DD). */
export type DiscussedTopicMatch = { title: string; date: string; slug: string }

/**
 * SQL for topics of earlier events: headings in their notes, and topics discussed on their boards. Includes only events
 * with published notes, and no topics that a moderator has hidden or the author has deleted.
 */
const discussedTopicsSql = (only: Prisma.Sql) => Prisma.sql`
  SELECT t.title, e.id AS "eventId", e.slug, e.date, e."startsAt", n."publishedAt" < n."createdAt" - interval '1 minute' AS "isBackdated"
  FROM (
    SELECT "eventId", title FROM "NotesTopic" WHERE ${only}
    UNION
    SELECT "boardId", title FROM "Topic" WHERE status = 'discussed' AND NOT hidden AND ${only}
  ) t
  JOIN "Notes" n ON n."eventId" = t."eventId" AND n.status = 'published'
  JOIN "Event" e ON e.id = t."eventId" AND event_is_public(e)
  WHERE t.title <> ALL (ARRAY(SELECT h.title FROM "Topic" h WHERE h."boardId" = t."eventId"
    AND (h."takenBack" OR h."hidden" AND NOT search_is_spared(h."boardId", h."title"))))`

/**
 * The topics of earlier events whose titles are similar to `words`, most similar first. Needs a transaction of its own,
 * because it changes planner settings to use the index.
 */
export async function findSimilarPastTopics(
  tx: Tx,
  exceptEventId: string,
  words: string,
  limit: number,
): Promise<DiscussedTopicMatch[]> {
  await forceTrigramIndex(tx)
  return tx.$queryRaw<DiscussedTopicMatch[]>`
    SELECT title, date, slug FROM (
      SELECT DISTINCT ON ("eventId") *, ${titleSimilaritySql(title, words)} AS likeness
      FROM (${discussedTopicsSql(isSimilarTitle(title, words))}) found
      WHERE "eventId" <> ${exceptEventId}::uuid
      ORDER BY "eventId", likeness DESC, title
    ) best
    ORDER BY likeness DESC, "startsAt" DESC, slug LIMIT ${limit}`
}

/** Topics from earlier events, latest event first. Imported notes are backdated, and have no topics on a board. */
export async function listPastTopicTitles(tx: Tx, exceptEventId: string, limit: number): Promise<DiscussedTitle[]> {
  return tx.$queryRaw<DiscussedTitle[]>`
    SELECT title, "eventId" AS "meetingId",
      "isBackdated" AND NOT EXISTS (SELECT FROM "Topic" WHERE "boardId" = "eventId") AS "isImported"
    FROM (${discussedTopicsSql(Prisma.sql`true`)}) found
    WHERE "eventId" <> ${exceptEventId}::uuid
    ORDER BY "startsAt" DESC, "eventId", title LIMIT ${limit}`
}
