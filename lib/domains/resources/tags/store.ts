import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { type FoundTag, parseAdoptionStage, type TagFields } from './view.ts'

export const withStage = <Row extends { stage: string | null }>({ stage, ...row }: Row) => ({
  ...row,
  stage: parseAdoptionStage(stage),
})

export async function readTagKey(tx: Tx, name: string): Promise<string> {
  const [row] = await tx.$queryRaw<{ key: string }[]>`SELECT tag_key(${name}) AS "key"`
  return row?.key ?? ''
}

/** The key that a name or former name stands for. A list asks first, since its query is planned by how common the key is. */
export async function readCurrentTagKey(tx: Tx, name: string): Promise<string> {
  const [row] = await tx.$queryRaw<{ key: string }[]>`SELECT current_tag_key(${name}) AS "key"`
  return row?.key ?? name
}

/** The tag that has this name in any spelling, or else the one that it was renamed to or merged into. */
export async function readTag(tx: Tx, name: string): Promise<FoundTag | null> {
  const [row] = await tx.$queryRaw<FoundTag[]>`
    SELECT "key", "name", "stage", "uses", "definition", "source", "revision", "key" <> tag_key(${name}) AS "isByFormerName"
      FROM "Tag" WHERE "key" = (SELECT current_tag_key(${name}))`
  return row ? withStage(row) : null
}

export async function isFormerTag(tx: Tx, name: string): Promise<boolean> {
  return (await tx.$queryRaw<unknown[]>`SELECT 1 FROM "FormerTag" WHERE "key" = tag_key(${name})`).length > 0
}

export async function upsertTag(tx: Tx, key: string, fields: TagFields & { revision: number }): Promise<void> {
  await tx.tag.upsert({ where: { key }, create: { key, ...fields }, update: fields })
}

/**
 * Writes `name` in the place of a tag on all resources, pages and suggestions, or removes the tag if `name` is null. Their
 * revisions go up, so that a form that is still open doesn't bring the tag back. Triggers update counts and search.
 */
export async function replaceTagOnItems(tx: Tx, key: string, name: string | null): Promise<void> {
  const replaced = Prisma.sql`ARRAY(
    SELECT tag FROM (
      SELECT DISTINCT ON (tag_key(tag)) tag, nth
        FROM unnest("tags") WITH ORDINALITY AS old(was, nth),
             LATERAL (SELECT CASE WHEN tag_key(was) = ${key} THEN ${name}::text ELSE was END) new(tag)
       WHERE tag IS NOT NULL ORDER BY tag_key(tag), nth) kept
    ORDER BY nth)`
  // Drafts and suggestions have no "tagKeys".
  const hasTag = Prisma.sql`EXISTS (SELECT FROM unnest("tags") tag WHERE tag_key(tag) = ${key})`

  await tx.$executeRaw`
    UPDATE "Resource" SET "tags" = ${replaced}, "revision" = "revision" + 1 WHERE "tagKeys" @> ARRAY[${key}::text]`
  await tx.$executeRaw`UPDATE "Entry" SET "tags" = ${replaced}, "revision" = "revision" + 1 WHERE ${hasTag}`
  await tx.$executeRaw`UPDATE "Suggestion" SET "tags" = ${replaced} WHERE ${hasTag}`
}

/** Deletes a tag's row. Its name and all its former names then lead to `successorKey`, or nowhere if that is null. */
export async function retireTag(tx: Tx, key: string, successorKey: string | null): Promise<void> {
  await tx.tag.deleteMany({ where: { key } })

  if (successorKey !== null) await tx.formerTag.deleteMany({ where: { key: successorKey } })
  await tx.formerTag.updateMany({ where: { successorKey: key }, data: { successorKey } })
  await tx.formerTag.upsert({ where: { key }, create: { key, successorKey }, update: { successorKey } })
}
