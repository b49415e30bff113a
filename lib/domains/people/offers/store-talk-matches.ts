import { findTypoPairs, keywordsSql } from '#domains/search/store'
import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import type { TalkMatch } from './view.ts'

/** How many of the latest talk offers, and of the latest talk requests, are compared. */
const maxTalksCompared = 50

/** How many characters of a description are compared. Indexing more would be slow. */
const maxDescriptionLength = 500

/** Two talks match if one contains at least this share of the words in the other's title. */
const minSharedWords = 0.5

/** SQL condition for talk requests. Rows from earlier releases have no `side`, and count as offers to explain. */
export const isTalkRequestSql: Prisma.Sql = Prisma.sql`("answers" ->> 'side' IS NOT DISTINCT FROM 'learn')`

type Row = {
  learnId: string
  learnName: string
  learnTopic: string
  explainId: string
  explainName: string
  explainTopic: string
  introducedAt: Date | null
}

/** SQL CTEs for the talks to compare (those in the state `new` or `talking`) and for the words in their titles. */
const talksCtes = (offerId: string | null) => Prisma.sql`
  "latest" AS (
    SELECT "id", "name", "email", "answers" ->> 'topic' AS "topic", left("answers" ->> 'about', ${maxDescriptionLength}) AS "about", ${isTalkRequestSql} AS "learns",
           row_number() OVER (PARTITION BY ${isTalkRequestSql} ORDER BY "confirmedAt" DESC) AS "nth"
      FROM "Offer"
     WHERE "kind" = 'speaker' AND "confirmedAt" IS NOT NULL AND ("state" = 'new' OR "state" = 'answered' AND NOT "planned")
  ), "recent" AS MATERIALIZED (
    SELECT * FROM "latest" WHERE "nth" <= ${maxTalksCompared} OR "id" = ${offerId}::uuid
  ), "asked" AS MATERIALIZED (
    SELECT t."id", t."learns", w.*, count(*) OVER (PARTITION BY t."id") AS "count"
      FROM "recent" t, LATERAL ${keywordsSql(Prisma.sql`t."topic"`)} w
  )`

/** Pairs of words in request and offer titles that differ only by a typo, in both directions. */
async function readTalkTitleTypoPairs(offerId: string | null): Promise<{ typo: string; word: string }[]> {
  const rows = await db().$queryRaw<{ word: string; learns: boolean }[]>`
    WITH ${talksCtes(offerId)} SELECT DISTINCT "word", "learns" FROM "asked"`
  const of = (side: boolean) => rows.flatMap((row) => (row.learns === side ? row.word : []))
  return findTypoPairs(of(true), of(false)).flatMap(({ typo, word }) => [
    { typo, word },
    { typo: word, word: typo },
  ])
}

/**
 * Pairs of a talk offer and a talk request, best match first. They match if one has at least half of the words in the
 * other's title.
 * @param options.offerId - returns all matches of this offer; if null, returns all matches not yet introduced
 */
export async function listTalkMatches(options: { offerId: string | null; limit: number }): Promise<TalkMatch[]> {
  const { offerId, limit } = options
  const isWanted = offerId ? Prisma.sql`${offerId}::uuid IN (l."id", e."id")` : Prisma.sql`m."createdAt" IS NULL`
  const typos = await readTalkTitleTypoPairs(offerId)
  const rows = await db().$queryRaw<Row[]>`
    WITH ${talksCtes(offerId)}, "talk" AS MATERIALIZED (
      SELECT *, search_words("topic", 'A') || search_words("about", 'C') AS "words" FROM "recent"
    ), "meant" AS (
      SELECT "id", "learns", "word", "query", "count" FROM "asked"
      UNION ALL
      SELECT a."id", a."learns", a."word", plainto_tsquery('english', typo."word"), a."count" FROM "asked" a
        JOIN unnest(${typos.map(({ typo }) => typo)}::text[], ${typos.map(({ word }) => word)}::text[]) typo("typo", "word")
          ON typo."typo" = a."word"
    ), "shared" AS (
      SELECT CASE WHEN a."learns" THEN a."id" ELSE t."id" END AS "learnId",
             CASE WHEN a."learns" THEN t."id" ELSE a."id" END AS "explainId",
             count(DISTINCT a."word")::float / max(a."count") AS "share"
        FROM "meant" a JOIN "talk" t ON t."learns" <> a."learns" AND t."words" @@ a."query"
       GROUP BY a."id", a."learns", t."id"
    ), "match" AS (
      SELECT "learnId", "explainId", max("share") AS "best", sum("share") AS "both" FROM "shared" GROUP BY 1, 2
    )
    SELECT l."id" AS "learnId", l."name" AS "learnName", l."topic" AS "learnTopic",
           e."id" AS "explainId", e."name" AS "explainName", e."topic" AS "explainTopic", m."createdAt" AS "introducedAt"
      FROM "match" JOIN "talk" l ON l."id" = "learnId" JOIN "talk" e ON e."id" = "explainId"
      LEFT JOIN "OfferMatch" m ON m."learnId" = l."id" AND m."explainId" = e."id"
     WHERE "best" >= ${minSharedWords} AND l."email" <> e."email" AND ${isWanted}
     ORDER BY "both" DESC, l."id", e."id" LIMIT ${limit}`
  return rows.map((row) => ({
    learn: { id: row.learnId, name: row.learnName, topic: row.learnTopic },
    explain: { id: row.explainId, name: row.explainName, topic: row.explainTopic },
    introducedAt: row.introducedAt,
  }))
}

/** Records that two people were introduced. Returns false if they already had been. */
export async function recordTalkMatch(
  tx: Tx,
  match: { learnId: string; explainId: string },
  now: Date,
): Promise<boolean> {
  const data = [{ ...match, createdAt: now }]
  return (await tx.offerMatch.createMany({ data, skipDuplicates: true })).count > 0
}
