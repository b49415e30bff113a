import { isSimilarTitle, titleSimilaritySql } from '#domains/search/store'
import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'

/** A search result. `entry` is the slug if it is a library page; `url` is the URL of a resource, if it has one. */
export type LibraryHit = { title: string; entry: string | null; url: string | null; kind: string }

const title = Prisma.raw('title')

/** Resources and published library pages with a similar title, the most similar first. */
export async function getSimilarInLibrary(words: string, limit: number): Promise<LibraryHit[]> {
  return db().$queryRaw<LibraryHit[]>`
    SELECT title, entry, url, kind FROM (
      SELECT title, slug AS entry, NULL AS url, kind FROM "Entry" WHERE status = 'published'
      UNION ALL
      SELECT title, NULL AS entry, url, kind FROM "Resource"
    ) library
    WHERE ${isSimilarTitle(title, words)}
    ORDER BY ${titleSimilaritySql(title, words)} DESC, title, entry, url LIMIT ${limit}`
}
