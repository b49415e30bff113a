import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { dayMs } from '#lib/time/lengths'
import type { PictureSize } from './rules.ts'

/** A converted picture: two sizes in WebP, with the width and height of the large one. */
export type NewPicture = {
  large: Uint8Array<ArrayBuffer>
  small: Uint8Array<ArrayBuffer>
  width: number
  height: number
  fromEditor?: boolean
}

/** Stores a picture and returns its id. Does nothing if there is one with this id. */
export async function createPicture(tx: Tx, picture: NewPicture, id = newId()): Promise<string> {
  await tx.picture.createMany({ data: [{ id, ...picture }], skipDuplicates: true })
  return id
}

const refersToPicture = (text: string) => Prisma.raw(`picture_ids(${text}) @> ARRAY[p."id"]`)

const isInNotes = refersToPicture('n."markdown" || n."photos"::text')

/** SQL: a row for each use of the picture `p`, with whether that use is public, and the notes that it belongs to. */
const uses = Prisma.sql`
  SELECT event_is_public(e) AS "isPublic", NULL::uuid AS "notesId" FROM "Event" e
   WHERE e."coverId" = p."id" OR ${refersToPicture('e."summary"')} OR ${refersToPicture('e."with"::text')}
  UNION ALL SELECT false, NULL FROM "Series" s WHERE s."coverId" = p."id" OR ${refersToPicture('s."summary"')}
    OR ${refersToPicture('s."with"::text')}
  UNION ALL SELECT EXISTS (SELECT 1 FROM "Event" e WHERE e."place" = v."place" AND event_is_public(e) AND e."mode" <> 'online'),
    NULL FROM "Venue" v WHERE v."photoId" = p."id"
  UNION ALL SELECT n."status" = 'published' AND event_is_public(e), n."eventId"
    FROM "Notes" n JOIN "Event" e ON e."id" = n."eventId" WHERE ${isInNotes}
  UNION ALL SELECT y."status" = 'published', NULL FROM "Entry" y WHERE ${refersToPicture('y."markdown"')}
  UNION ALL SELECT true, NULL FROM "SiteText" t WHERE ${refersToPicture('t."markdown"')}
  UNION ALL SELECT false, o."notesId" FROM "TextVersion" o WHERE ${refersToPicture('o."markdown"')}`

/**
 * A picture's file and who may see it. `isEdited` is true if the reader may need the picture to edit notes. That holds
 * for a moderator or note-taker if the picture is in their event's notes, or is not used anywhere yet. `isShared` is true
 * if it is in notes that are shared by link.
 */
type StoredPicture = { bytes: Uint8Array<ArrayBuffer>; isPublic: boolean; isShared: boolean; isEdited: boolean }

/** Reads a picture and who may see it. Null for an unused one, unless it came from the editor or an event's form. */
export async function readPicture(
  tx: Tx,
  id: string,
  size: PictureSize,
  readerId: string | null,
): Promise<StoredPicture | null> {
  const column = size === 'small' ? Prisma.sql`p."small"` : Prisma.sql`p."large"`
  const [row = null] = await tx.$queryRaw<StoredPicture[]>`
    SELECT ${column} AS "bytes", coalesce(used."isPublic", false) AS "isPublic",
      EXISTS (SELECT FROM "Notes" n JOIN "Event" e ON e."id" = n."eventId"
               WHERE n."sharedAt" IS NOT NULL AND event_is_public(e) AND ${isInNotes}) AS "isShared",
      EXISTS (SELECT 1 FROM (SELECT "eventId", "personId" FROM "EventModerator"
                UNION ALL SELECT "eventId", "personId" FROM "EventRole" WHERE "role" = 'note-taker') m
                JOIN "Event" own ON own."id" = m."eventId"
               WHERE m."personId" = ${readerId}::uuid
                 AND (used."count" = 0 OR event_is_public(own) AND m."eventId" = ANY(used."notesIds"))) AS "isEdited"
      FROM "Picture" p, LATERAL (
        SELECT count(*) AS "count", bool_or(u."isPublic") AS "isPublic", array_agg(u."notesId") AS "notesIds" FROM (${uses}) u
      ) used
     WHERE p."id" = ${id}::uuid AND (used."count" > 0 OR p."fromEditor")`
  return row
}

/** Deletes unused pictures, except those uploaded in the last day, since an open form may still use them. */
export async function deleteUnusedPictures(tx: Tx): Promise<void> {
  await tx.$executeRaw`
    DELETE FROM "Picture" p WHERE p."createdAt" < ${new Date(Date.now() - dayMs)} AND NOT EXISTS (${uses})`
}

export async function isPictureStored(tx: Tx, id: string): Promise<boolean> {
  return (await tx.picture.count({ where: { id } })) > 0
}

export async function readPictureSizes(tx: Tx, ids: string[]): Promise<Map<string, { width: number; height: number }>> {
  const rows = await tx.picture.findMany({
    where: { id: { in: ids } },
    select: { id: true, width: true, height: true },
  })
  return new Map(rows.map(({ id, ...size }) => [id, size]))
}
