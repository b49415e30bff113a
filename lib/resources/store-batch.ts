import type { Tx } from '../db/client.ts'
import { newId } from '../ids.ts'
import { withoutTracking } from '../markdown/addresses.ts'
import { paths } from '../paths.ts'
import { librarySlugOf, slugDispenser } from '../slugs.ts'
import { formerRank } from './mentions/rules.ts'
import { lockLibrary } from './store.ts'
import type { ResourceKind } from './view.ts'

/** A resource to add. `slug` is a wish; without one, it is made from the title. */
export type NewResource = {
  title: string
  url: string | null
  kind: ResourceKind
  author?: string | null
  year?: number | null
  line?: string
  tags?: readonly string[]
  slug?: string
}

type Known = { id: string; slug: string }

/** For each item: what makes two of them the same, and the resource that it already is. */
async function identify(tx: Tx, items: readonly NewResource[]): Promise<{ same: string; known: Known | null }[]> {
  const given = JSON.stringify(items.map(({ title, url, kind }, at) => ({ title, url, kind, at })))
  const rows = await tx.$queryRaw<{ same: string; id: string | null; slug: string }[]>`
    WITH given AS MATERIALIZED (
      SELECT *, url_key("url") AS "key"
      FROM json_to_recordset(${given}::json) AS item("title" text, "url" text, "kind" text, "at" int))
    SELECT coalesce(given."key", given."kind" || ' ' || given."title") AS "same", r."id", r."slug"
    FROM given LEFT JOIN "Resource" r ON r."id" = CASE WHEN given."key" IS NULL
      THEN (SELECT "id" FROM "Resource" WHERE "kind" = given."kind" AND "title" = given."title" ORDER BY "id" LIMIT 1)
      ELSE (SELECT "resourceId" FROM "LibraryKey" k WHERE k."key" = given."key" AND "resourceId" IS NOT NULL AND "rank" <> ${formerRank}
            ORDER BY "rank", "createdAt", "id" LIMIT 1) END
    ORDER BY given."at"`
  return rows.map(({ same, id, slug }) => ({ same, known: id === null ? null : { id, slug } }))
}

/** For each item, the resource at its URL or, if it has none, of its kind and title. Null for a new one. */
export async function findResources(tx: Tx, items: readonly NewResource[]): Promise<(Known | null)[]> {
  return (await identify(tx, items)).map(({ known }) => known)
}

/** Adds the items that `findResources` doesn't find, each once. Changes nothing that exists. Answers in their order. */
export async function addManyResources(tx: Tx, items: readonly NewResource[]): Promise<(Known & { added: boolean })[]> {
  await lockLibrary(tx)
  const found = await identify(tx, items)
  const freeSlug = await slugMaker(tx)
  const added = new Map<string, Known>()
  const rows: object[] = []
  const answers = items.map((item, at) => {
    const { same = '', known = null } = found[at] ?? {}
    const before = known ?? added.get(same)
    if (before) return { ...before, added: false }
    const made = { id: newId(), slug: freeSlug(item.slug ?? librarySlugOf(item.title)) }
    added.set(same, made)
    rows.push({ ...item, ...made, url: item.url && withoutTracking(item.url) })
    return { ...made, added: true }
  })
  await tx.$executeRaw`
    INSERT INTO "Resource" ("id", "slug", "title", "url", "kind", "author", "year", "line", "tags")
    SELECT "id", "slug", "title", "url", "kind", "author", "year", coalesce("line", ''), coalesce("tags", '{}')
    FROM json_to_recordset(${JSON.stringify(rows)}::json) AS item("id" uuid, "slug" text, "title" text, "url" text, "kind" text,
      "author" text, "year" int, "line" text, "tags" text[])`
  return answers
}

/** A function that hands out free slugs: the wanted one, or the same with a number. */
async function slugMaker(tx: Tx): Promise<(wanted: string) => string> {
  // The keys also have the addresses of resources that were merged into others.
  const keys = await tx.libraryKey.findMany({
    where: { key: { startsWith: paths.resource('') } },
    select: { key: true },
  })
  const taken = new Set(keys.map(({ key }) => key))
  return slugDispenser((slug) => taken.has(paths.resource(slug)))
}
