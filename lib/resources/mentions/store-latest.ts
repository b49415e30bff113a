import type { Tx } from '#lib/db/client'
import type { MentionPlace } from './view.ts'

// How many of the latest links are read, so that the cost stays constant as the notes grow.
const scanLimit = 200

/**
 * The resources and pages that came up in published notes, each once, with the place where it last did. The latest
 * event comes first, in the order of its notes.
 */
export async function listLatestMentions(tx: Tx, limit: number): Promise<(MentionPlace & { itemId: string })[]> {
  return tx.$queryRaw`
    SELECT m."itemId", m."day", m."slug", nullif(t."slug", '') AS "topic", coalesce(t."title", m."title") AS "title"
      FROM (
        SELECT DISTINCT ON (latest."itemId") latest.*, e."slug", e."title", e."startsAt"
          FROM (SELECT coalesce("resourceId", "entryId") AS "itemId", "eventId", "topicId", "day", "position" FROM "Mention"
                 WHERE "eventId" IS NOT NULL AND coalesce("resourceId", "entryId") IS NOT NULL
                 ORDER BY "day" DESC, "eventId", "position" LIMIT ${scanLimit}) latest
          JOIN "Event" e ON e."id" = latest."eventId"
         -- A list of links at the end of the notes says less than the topic that had the link.
         ORDER BY latest."itemId", latest."day" DESC, e."startsAt" DESC, latest."topicId" IS NULL, latest."position" DESC
      ) m LEFT JOIN "NotesTopic" t ON t."id" = m."topicId"
     ORDER BY m."day" DESC, m."startsAt" DESC, m."eventId", m."position" LIMIT ${limit}`
}
