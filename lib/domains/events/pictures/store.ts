import type { EventStatus } from '#domains/events/rules-status'
import type { CoverColumns } from '#domains/events/store'
import type { PictureView } from '#domains/site/pictures/rules'
import { db, readDatabaseTime, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { paths } from '#lib/paths'
import type { CoverOwner } from './schema.ts'
import type { EventWithCover } from './view.ts'

const noCover: CoverColumns = { coverId: null, coverAlt: '' }

/** SQL for a picture as JSON, with the fields of `PictureView`; null if there is no such picture. */
const pictureJson = (id: Prisma.Sql, alt: Prisma.Sql) => Prisma.sql`(
  SELECT json_build_object('url', ${paths.storedPicture('')}::text || p."id", 'alt', ${alt},
                           'width', p."width", 'height', p."height")
    FROM "Picture" p WHERE p."id" = ${id})`

/** SQL for the alt text of the cover of event `e`. It falls back to the event's title. */
const coverAlt = Prisma.sql`coalesce(nullif(e."coverAlt", ''), e."title")`

/** SQL for the uploaded cover picture of event `e`, as JSON. */
export const coverJson = pictureJson(Prisma.sql`e."coverId"`, coverAlt)

/** SQL for the accent color and seed of the generated cover of event `e`, as JSON. */
export const generatedCoverJson = Prisma.sql`json_build_object('accent', (SELECT s."accent" FROM "Site" s), 'seed', e."coverSeed")`

export async function readCovers(id: string): Promise<(EventWithCover & { status: EventStatus }) | null> {
  const [row] = await db().$queryRaw<(EventWithCover & { status: EventStatus })[]>`
    SELECT e."title", e."status", ${coverJson} AS "cover", ${generatedCoverJson} AS "generatedCover"
      FROM "Event" e WHERE e."id" = ${id}::uuid`
  return row ?? null
}

/** Changes the seed of an event’s generated cover. The caller must hold the lock on the Event row. */
export async function updateCoverSeed(tx: Tx, id: string, change: (seed: number) => number): Promise<void> {
  const { coverSeed } = await tx.event.findUniqueOrThrow({ where: { id }, select: { coverSeed: true } })
  const data = { coverSeed: change(coverSeed), updatedAt: await readDatabaseTime(tx) }
  await tx.event.update({ where: { id }, data, select: { id: true } })
}

export async function listCovers(tx: Tx, ids: readonly string[]): Promise<Map<string, EventWithCover>> {
  const rows = await tx.$queryRaw<(EventWithCover & { id: string })[]>`
    SELECT e."id", e."title", ${coverJson} AS "cover", ${generatedCoverJson} AS "generatedCover"
      FROM "Event" e WHERE e."id" = ANY(${ids}::uuid[])`
  return new Map(rows.map(({ id, ...covered }) => [id, covered]))
}

/** The cover picture of an event or a series. For a form, the alt text has no fallback and may be blank. */
export async function readCover({ of, id }: CoverOwner, use: 'page' | 'form' = 'page'): Promise<PictureView | null> {
  const table = of === 'event' ? Prisma.sql`"Event"` : Prisma.sql`"Series"`
  const cover = use === 'form' ? pictureJson(Prisma.sql`e."coverId"`, Prisma.sql`e."coverAlt"`) : coverJson
  const [row] = await db().$queryRaw<{ cover: PictureView | null }[]>`
    SELECT ${cover} AS "cover" FROM ${table} e WHERE e."id" = ${id}::uuid`
  return row?.cover ?? null
}

export async function readVenuePhoto(place: string): Promise<PictureView | null> {
  const [row] = await db().$queryRaw<{ photo: PictureView | null }[]>`
    SELECT ${pictureJson(Prisma.sql`v."photoId"`, Prisma.sql`v."photoAlt"`)} AS "photo"
      FROM "Venue" v WHERE v."place" = ${place}`
  return row?.photo ?? null
}

export async function findCover(tx: Tx, { of, id }: CoverOwner): Promise<CoverColumns> {
  const one = { where: { id }, select: { coverId: true, coverAlt: true } }
  return (await (of === 'event' ? tx.event.findUnique(one) : tx.series.findUnique(one))) ?? noCover
}

export async function setEventCover(
  tx: Tx,
  id: string,
  cover: CoverColumns,
  now: Date,
): Promise<{ seriesId: string | null }> {
  return tx.event.update({ where: { id }, data: { ...cover, updatedAt: now }, select: { seriesId: true } })
}

/** Changes the cover picture of a series, and of its upcoming events that have none of their own. */
export async function setSeriesCover(tx: Tx, id: string, cover: CoverColumns, now: Date): Promise<void> {
  await tx.series.update({ where: { id }, data: { ...cover, updatedAt: now }, select: { id: true } })
  const upcoming = { seriesId: id, startsAt: { gt: now } }
  await tx.event.updateMany({
    where: { ...upcoming, NOT: { ownFields: { has: 'cover' } } },
    data: { ...cover, updatedAt: now },
  })
}
