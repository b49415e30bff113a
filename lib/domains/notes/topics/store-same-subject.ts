import type { RootContent } from 'hast'
import type { Phrase } from '#domains/notes/text/rules-text-matching'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { subjectMatchCriteria } from './rules-same-subject-match.ts'
import { topicBlocksColumn, topicItemColumns } from './store-read.ts'
import type { TopicItem } from './view.ts'

export type Side = 'earlier' | 'later'

/** A title with its subject, which is the stems of its words. */
export type TitleWithSubject = { title: string; subject: string }

/** The row limit when searching for topics whose titles contain all the word stems of a subject. */
const maxLongerMatches = 300

/** The subjects of titles in an event's notes. Those of its topics are stored, which saves stemming them again. */
export async function readSubjects(tx: Tx, eventId: string, titles: readonly string[]): Promise<TitleWithSubject[]> {
  return tx.$queryRaw`
    ${prepared} SELECT DISTINCT ON (asked) asked AS "title", coalesce(t."subject", topic_subject(asked)) AS "subject"
      FROM unnest(${titles}::text[]) asked LEFT JOIN "NotesTopic" t ON t."eventId" = ${eventId}::uuid AND t."title" = asked`
}

/**
 * For each title, up to `limit` topics on its subject before or after a meeting, nearest in time first. Omits hidden and
 * withdrawn board topics. One statement serves all titles.
 */
export async function listSameSubjectDiscussions(
  tx: Tx,
  meeting: { id: string; day: string },
  titles: readonly TitleWithSubject[],
  side: Side,
  limit: number,
): Promise<{ askedTitle: string; topic: TopicItem }[]> {
  const asked = titles.flatMap(({ title, subject }) => (subject ? [{ title, ...subjectMatchCriteria(subject) }] : []))
  if (asked.length === 0) return []

  const beyond = Prisma.raw(side === 'earlier' ? '<' : '>')
  const order = Prisma.raw(side === 'earlier' ? 'DESC' : 'ASC')
  const startOf = (id: Prisma.Sql) => Prisma.sql`(SELECT "startsAt" FROM "Event" WHERE "id" = ${id})`
  const start = startOf(Prisma.sql`"eventId"`)
  const ownId = Prisma.sql`${meeting.id}::uuid`
  const isOnSide = Prisma.sql`"day" IS NOT NULL AND "day" ${beyond}= ${meeting.day}
    AND ("day" <> ${meeting.day} OR (${start}, "eventId") ${beyond} (${startOf(ownId)}, ${ownId}))`

  // Checked once, before any lookup. The most read notes are the latest, which have nothing after them.
  const hasNotesOnSide = Prisma.sql`EXISTS (
    SELECT FROM "Event" other JOIN "Notes" n ON n."eventId" = other."id" AND n."status" = 'published'
     WHERE other."date" ${beyond}= ${meeting.day} AND other."id" <> ${ownId})`

  const rows = await tx.$queryRaw<(TopicItem & { askedTitle: string })[]>`
    ${prepared} SELECT asked."title" AS "askedTitle", ${topicItemColumns}
      FROM jsonb_to_recordset(${JSON.stringify(asked)}::jsonb) asked("title" text, "stems" text[], "parts" text[], "longest" int),
      LATERAL (
        SELECT * FROM (
          SELECT near.* FROM unnest(asked."parts") part, LATERAL (
            SELECT "id", "slug", "title", "day", "eventId" FROM "NotesTopic"
             WHERE "subject" = part AND ${isOnSide} ORDER BY "day" ${order}, ${start} ${order} LIMIT ${limit}) near
          UNION
          (SELECT "id", "slug", "title", "day", "eventId" FROM "NotesTopic"
            WHERE string_to_array("subject", ' ') @> asked."stems" AND ${isOnSide}
              AND cardinality(string_to_array("subject", ' ')) <= asked."longest" LIMIT ${maxLongerMatches})
        ) matching ORDER BY "day" ${order}, ${start} ${order}, "id" LIMIT ${limit}
      ) t JOIN "Event" e ON e."id" = t."eventId"
     WHERE ${hasNotesOnSide}
       AND t."title" <> ALL (ARRAY(SELECT h."title" FROM "Topic" h WHERE h."boardId" = t."eventId"
             AND (h."takenBack" OR h."hidden" AND NOT search_is_spared(h."boardId", h."title"))))
       AND asked."title" <> ALL (ARRAY(SELECT "title" FROM "Topic" WHERE "boardId" = ${ownId} AND "takenBack"))
     ORDER BY t."day" ${order}, e."startsAt" ${order}, t."id"`

  return rows.map(({ askedTitle, ...topic }) => ({ askedTitle, topic }))
}

/** `hidden` is what a moderator has hidden on the board of the topic's event. Published notes may still have it. */
export type TopicText = { blocks: RootContent[]; hidden: Phrase[] }

export async function readTopicTexts(tx: Tx, ids: readonly string[]): Promise<Map<string, TopicText>> {
  if (ids.length === 0) return new Map()

  const rows = await tx.$queryRaw<(TopicText & { id: string })[]>`
    SELECT t."id", ${topicBlocksColumn}, search_hidden_phrases(t."eventId") AS "hidden"
      FROM "NotesTopic" t JOIN "Notes" n USING ("eventId")
     WHERE t."id" = ANY(${ids}::uuid[]) AND t."day" IS NOT NULL`
  return new Map(rows.map(({ id, ...text }) => [id, text]))
}
