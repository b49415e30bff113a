import type { Tx } from '#lib/db/client'
import type { MentionPlace } from './view.ts'

// How many of the latest links are read, so that the cost stays constant as the notes grow.
const scanLimit = 200

/**
 * The resources and pages that came up in published notes, each once, with the place where it last did. The latest
 * event comes first, in the order of its notes. For a topic that was hidden or withdrawn, the place is its event.
 */
export async function listLatestMentions(tx: Tx, limit: number): Promise<(MentionPlace & { itemId: string })[]> {
  // `LATERAL … LIMIT 1` looks each row up by its id. With a plain join, the planner would read all events and topics.
  return tx.$queryRaw`
    WITH latest AS (
      SELECT coalesce("resourceId", "entryId") AS "itemId", "eventId", "topicId", "day", "position" FROM "Mention"
       WHERE "eventId" IS NOT NULL AND coalesce("resourceId", "entryId") IS NOT NULL
       ORDER BY "day" DESC, "eventId", "position" LIMIT ${scanLimit}
    ), last_of_each AS (
      SELECT DISTINCT ON ("itemId") *
        FROM latest, LATERAL (SELECT "slug", "title", "startsAt" FROM "Event" WHERE "id" = latest."eventId" LIMIT 1) e
       -- Of one event's links, one in a topic says more than one outside.
       ORDER BY "itemId", "day" DESC, "startsAt" DESC, "topicId" IS NULL, "position" DESC
    )
    SELECT m."itemId", m."day", m."slug", nullif(t."slug", '') AS "topic", coalesce(t."title", m."title") AS "title"
      FROM (SELECT * FROM last_of_each ORDER BY "day" DESC, "startsAt" DESC, "eventId", "position" LIMIT ${limit}) m
      LEFT JOIN LATERAL (
        SELECT "slug", "title" FROM "NotesTopic" own WHERE "id" = m."topicId"
           AND NOT EXISTS (SELECT FROM "Topic" h WHERE h."boardId" = m."eventId" AND h."title" = own."title"
             AND (h."takenBack" OR h."hidden" AND NOT search_is_spared(h."boardId", h."title")))
         LIMIT 1) t ON true
     ORDER BY m."day" DESC, m."startsAt" DESC, m."eventId", m."position"`
}
