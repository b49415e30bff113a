import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { type CurveStage, type Discussion, stageOf, type TagItem, type TagView } from './view.ts'

const itemColumns = { key: true, name: true, stage: true, uses: true } as const

const withStage = <Row extends { stage: string | null }>({ stage, ...row }: Row) => ({ ...row, stage: stageOf(stage) })

/** A tag by any of its spellings; null if there is none. */
export async function readTag(tx: Tx, name: string): Promise<TagView | null> {
  const [row] = await tx.$queryRaw<TagView[]>`
    SELECT "key", "name", "stage", "uses", "definition", "source", "revision" FROM "Tag" WHERE "key" = tag_key(${name})`
  return row ? withStage(row) : null
}

/** The most used tags, sorted by name. */
export async function listCommonTags(tx: Tx, limit: number): Promise<Omit<TagItem, 'stage'>[]> {
  return tx.$queryRaw`
    SELECT * FROM (SELECT "key", "name", "uses" FROM "Tag" WHERE "uses" > 0 ORDER BY "uses" DESC, "key" LIMIT ${limit}) common
    ORDER BY "key"`
}

/** One page of all tags, sorted by name. */
export async function listTags(tx: Tx, skip: number, take: number): Promise<TagItem[]> {
  return (await tx.tag.findMany({ select: itemColumns, orderBy: { key: 'asc' }, skip, take })).map(withStage)
}

/** The number of tags. */
export async function countTags(tx: Tx): Promise<number> {
  return tx.tag.count()
}

/** The tags that have a stage on the adoption curve, sorted by name. */
export async function listPlacedTags(tx: Tx): Promise<TagItem[]> {
  const where = { stage: { not: null } }
  return (await tx.tag.findMany({ where, select: itemColumns, orderBy: { key: 'asc' } })).map(withStage)
}

type TagFields = { definition: string; source: string | null; stage: CurveStage | null }

/** Updates a tag. Returns false if it was deleted, or was saved with different values since `revision`. */
export async function updateTag(tx: Tx, key: string, revision: number, fields: TagFields): Promise<boolean> {
  const where = { key, OR: [{ revision }, fields] }
  return (await tx.tag.updateMany({ where, data: { ...fields, revision: { increment: 1 } } })).count === 1
}

/** Fills in the definition (with its source) and the stage of tags that lack them. Creates tags that don't exist. */
export async function fillInTagDefinitions(
  tx: Tx,
  tags: readonly ({ name: string } & Partial<TagFields>)[],
): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "Tag" AS t ("key", "name", "definition", "source", "stage")
    SELECT DISTINCT ON (1) tag_key("name"), "name", coalesce("definition", ''), "source", "stage"
    FROM json_to_recordset(${JSON.stringify(tags)}::json) AS tag("name" text, "definition" text, "source" text, "stage" text)
    ORDER BY 1, 3 DESC
    ON CONFLICT ("key") DO UPDATE SET
      "definition" = CASE WHEN t."definition" = '' THEN excluded."definition" ELSE t."definition" END,
      "source" = CASE WHEN t."definition" = '' THEN coalesce(excluded."source", t."source") ELSE t."source" END,
      "stage" = coalesce(t."stage", excluded."stage"), "revision" = t."revision" + 1
    WHERE (t."definition" = '' AND excluded."definition" <> '') OR (t."stage" IS NULL AND excluded."stage" IS NOT NULL)`
}

/**
 * The latest topics of published notes that have the tag in their title, or link to an item with the tag. Titles are
 * not searched for a tag as short as "Go", which is more often an ordinary word.
 */
export async function listTagDiscussions(tx: Tx, { key, name }: TagItem, limit: number): Promise<Discussion[]> {
  // Look only at the most recently mentioned items, so that a common tag costs no more than a rare one.
  const mentionsOf = (table: string, column: string) => Prisma.sql`
    SELECT m."eventId", m."topicId", m."day"
    FROM (SELECT "id" FROM ${Prisma.raw(table)} WHERE "tagKeys" @> ARRAY[${key}::text] AND "meetingCount" > 0
          ORDER BY coalesce("lastMentionDay", '') DESC LIMIT ${limit * 10}) tagged,
      LATERAL (SELECT * FROM "Mention" WHERE ${Prisma.raw(column)} = tagged."id" AND "eventId" IS NOT NULL
               ORDER BY "day" DESC LIMIT ${limit}) m`
  return tx.$queryRaw<Discussion[]>`
    SELECT json_build_object('slug', e."slug", 'title', e."title") AS "event", found."day",
           CASE WHEN t."slug" <> '' THEN json_build_object('slug', t."slug", 'title', t."title") END AS "topic"
    FROM (
      ${mentionsOf('"Resource"', '"resourceId"')}
      UNION ${mentionsOf('"Entry"', '"entryId"')}
      UNION (
        SELECT "eventId", "id", "day" FROM "NotesTopic"
        WHERE ${name.length > 2} AND "day" IS NOT NULL
          AND string_to_array("subject", ' ') @> string_to_array(nullif(topic_subject(${name}), ''), ' ')
        ORDER BY "day" DESC LIMIT ${limit})
      ORDER BY "day" DESC, "topicId" LIMIT ${limit}
    ) found JOIN "Event" e ON e."id" = found."eventId" LEFT JOIN "NotesTopic" t ON t."id" = found."topicId"
    ORDER BY found."day" DESC, e."id", t."position"`
}
