import { hash } from 'node:crypto'
import type { Tx } from '#lib/db/client'

const hashOf = (key: string) => hash('sha256', key, 'base64url')

/** Splits items for queries, since preparing a single large query blocks the event loop. */
export function* batchesOf<T>(items: readonly T[], size = 2000): Generator<T[]> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size)
}

/** Takes the lock that serializes imports, and disables webhooks for this transaction. */
export async function beginImport(tx: Tx): Promise<void> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended('import', 0)), set_config('quorum.importing', 'on', true)`
}

export async function findImportedKeys(tx: Tx, keys: readonly string[]): Promise<Set<string>> {
  const known = new Set<string>()
  for (const batch of batchesOf(keys)) {
    const byHash = new Map(batch.map((key) => [hashOf(key), key]))
    const rows = await tx.$queryRaw<{ key: string }[]>`
      SELECT "key" FROM "ImportedItem" WHERE "key" = ANY(${[...byHash.keys()]}::text[])`
    for (const { key } of rows) known.add(byHash.get(key) ?? '')
  }
  return known
}

/** Records that these keys were imported. Keys that are already recorded are ignored. */
export async function recordImportedKeys(tx: Tx, keys: readonly string[]): Promise<void> {
  for (const batch of batchesOf(keys))
    await tx.$executeRaw`INSERT INTO "ImportedItem" ("key") SELECT unnest(${batch.map(hashOf)}::text[]) ON CONFLICT DO NOTHING`
}

/** The fields needed to match an imported event with an existing one. */
export type KnownEvent = {
  id: string
  title: string
  date: string
  startTime: string | null
  isCancelled: boolean
  hasNotes: boolean
}

/** Lists the events on these days, except skipped dates of a series. An empty draft of notes counts as no notes. */
export function listEventsOnDates(tx: Tx, dates: readonly string[]): Promise<KnownEvent[]> {
  return tx.$queryRaw`
    SELECT e."id", e."title", e."date", e."startTime", event_is_canceled(e) AS "isCancelled",
           coalesce(n."markdown" ~ '\\S' OR n."photos" <> '[]', false) AS "hasNotes"
      FROM "Event" e LEFT JOIN "Notes" n ON n."eventId" = e."id"
     WHERE e."date" = ANY(${dates}::text[]) AND e."skippedFrom" IS NULL`
}

/** The events whose boards can take topics: `eventId` first, then the upcoming ones, soonest first. */
export function listBoardsAcceptingTopics(
  tx: Tx,
  eventId: string | null,
): Promise<{ id: string; title: string; date: string }[]> {
  return tx.$queryRaw`
    SELECT e."id", e."title", e."date" FROM "Event" e LEFT JOIN "Board" b ON b."id" = e."id"
     WHERE NOT event_is_canceled(e) AND e."skippedFrom" IS NULL
       AND (e."id" = ${eventId}::uuid OR (e."overAt" > clock_timestamp() AND b."stage" IS DISTINCT FROM 'closed'))
     ORDER BY (e."id" = ${eventId}::uuid) DESC, e."startsAt", e."id" LIMIT 50`
}

export async function listSeriesAndPageTitles(tx: Tx) {
  return {
    series: await tx.series.findMany({ select: { title: true, rule: true, startTime: true } }),
    entries: await tx.entry.findMany({ select: { title: true, kind: true, day: true } }),
  }
}

export async function markAsStartHere(tx: Tx, resourceIds: string[]): Promise<void> {
  await tx.resource.updateMany({ where: { id: { in: resourceIds } }, data: { startHere: true } })
}
