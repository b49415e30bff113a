import type { Tx } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import type { NewResource } from '#lib/resources/store-batch'
import { resourceKindOf } from '#lib/resources/view'
import { withoutTracking } from '#lib/tracking'
import type { Suggestion } from './view.ts'

/** Waiting suggestions, oldest first. */
export async function listSuggestions(
  tx: Tx,
  where: Prisma.SuggestionWhereInput,
  limit: number,
): Promise<Suggestion[]> {
  const rows = await tx.suggestion.findMany({
    where,
    omit: { personId: true, createdAt: true },
    include: { person: { select: { name: true } } },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
    take: limit,
  })
  return rows.map(({ person, kind, ...row }) => ({ ...row, kind: resourceKindOf(kind), by: person?.name ?? null }))
}

/** The number of waiting suggestions. */
export async function countSuggestions(tx: Tx, where: Prisma.SuggestionWhereInput = {}): Promise<number> {
  return tx.suggestion.count({ where })
}

/** The suggestion with this URL or a variant of it. Null if there is none. */
export async function findSuggestionByUrl(tx: Tx, url: string): Promise<Suggestion | null> {
  const [found] = await tx.$queryRaw<{ id: string }[]>`
    SELECT "id" FROM "Suggestion" WHERE url_key("url") = url_key(${url}) LIMIT 1`
  return (found && (await listSuggestions(tx, found, 1))[0]) ?? null
}

/** Adds a member's suggestion. The caller checks for duplicates. */
export async function addSuggestion(tx: Tx, personId: string, fields: Omit<Suggestion, 'id' | 'by'>): Promise<void> {
  await tx.suggestion.create({ data: { ...fields, id: newId(), personId } })
}

/** Adds the suggestions of an import, except URLs that are already suggested or were dismissed. */
export async function addManySuggestions(tx: Tx, items: readonly NewResource[]): Promise<void> {
  const rows = items.map((item) => ({ ...item, id: newId(), url: item.url && withoutTracking(item.url) }))
  await tx.$executeRaw`
    INSERT INTO "Suggestion" ("id", "title", "url", "kind", "author", "year", "line", "tags")
    SELECT DISTINCT ON (url_key("url")) * FROM json_to_recordset(${JSON.stringify(rows)}::json)
      AS item("id" uuid, "title" text, "url" text, "kind" text, "author" text, "year" int, "line" text, "tags" text[])
     WHERE url_key("url") NOT IN (
       SELECT coalesce(url_key("url"), '') FROM (SELECT "url" FROM "DeclinedAddress" UNION SELECT "url" FROM "Suggestion") known)`
}

/** Deletes imported suggestions whose URL is now in the library. */
export async function deleteSettledSuggestions(tx: Tx): Promise<void> {
  await tx.$executeRaw`
    DELETE FROM "Suggestion" s WHERE "personId" IS NULL AND EXISTS (SELECT FROM "Resource" WHERE "urlKey" = url_key(s."url"))`
}

/** Deletes the suggestions with this URL or a variant of it. Returns false if there are none. */
export async function deleteSuggestionsByUrl(tx: Tx, url: string): Promise<boolean> {
  return (await tx.$executeRaw`DELETE FROM "Suggestion" WHERE url_key("url") = url_key(${url})`) > 0
}
