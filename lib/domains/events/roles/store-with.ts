import { readDatabaseTime, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

const hasRowOf = (offerIds: readonly string[]) =>
  Prisma.sql`EXISTS (SELECT FROM jsonb_array_elements("with") r WHERE r ->> 'offerId' = ANY(${offerIds}::text[]))`

/** The ids of the events that have a "With" row made from one of these offers. */
export async function listEventIdsShowingOffers(tx: Tx, offerIds: readonly string[]): Promise<string[]> {
  if (offerIds.length === 0) return []
  const rows = await tx.$queryRaw<{ id: string }[]>`SELECT "id" FROM "Event" WHERE ${hasRowOf(offerIds)}`
  return rows.map(({ id }) => id)
}

/** Removes the "With" rows made from these offers. Increments the revision, so an open form can't restore them. */
export async function removeOfferRows(
  tx: Tx,
  offerIds: readonly string[],
  from: { eventId: string } | 'all-series',
): Promise<void> {
  if (offerIds.length === 0) return
  const [table, which] =
    from === 'all-series'
      ? [Prisma.sql`"Series"`, Prisma.sql`true`]
      : [Prisma.sql`"Event"`, Prisma.sql`"id" = ${from.eventId}::uuid`]
  const removed = await tx.$executeRaw`
    UPDATE ${table} SET "revision" = "revision" + 1, "updatedAt" = ${await readDatabaseTime(tx)},
      "with" = (SELECT coalesce(jsonb_agg(r ORDER BY n), '[]') FROM jsonb_array_elements("with") WITH ORDINALITY t(r, n)
                 WHERE coalesce(r ->> 'offerId', '') <> ALL(${offerIds}::text[]))
     WHERE ${which} AND ${hasRowOf(offerIds)}`

  if (removed > 0 && from !== 'all-series') await followSeriesIfRowsMatch(tx, from.eventId)
}

/** Adding a talk made the event's rows its own. If only the series' rows are left, they follow the series again. */
async function followSeriesIfRowsMatch(tx: Tx, eventId: string): Promise<void> {
  await tx.$executeRaw`
    UPDATE "Event" e SET "ownFields" = array_remove(e."ownFields", 'with') FROM "Series" s
     WHERE e."id" = ${eventId}::uuid AND s."id" = e."seriesId" AND s."with" = e."with"`
}
