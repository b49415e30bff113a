import type { Tx } from '#lib/db/client'
import { type DeadLink, deadProblems, type LinkProblem, type LinkReport } from './view.ts'

/** Marks the URLs of all resources as not checked. */
export async function resetChecks(tx: Tx): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "LinkCheck" ("resourceId", "url")
    SELECT "id", "url" FROM "Resource" WHERE "url" IS NOT NULL ORDER BY "id" FOR KEY SHARE
    ON CONFLICT ("resourceId") DO UPDATE SET "url" = excluded."url", "checkedAt" = NULL, "problem" = NULL`
}

/** Drops the URLs that are not checked yet. Returns false if there are none. */
export async function dropUnchecked(tx: Tx): Promise<boolean> {
  return (await tx.linkCheck.deleteMany({ where: { checkedAt: null } })).count > 0
}

/** A URL to check. `again` is true if this is a retry. */
export type UncheckedLink = { resourceId: string; url: string; again: boolean }

/** The next URLs to check, retries last. They are sorted by random ids, which spreads out the requests to one site. */
export async function listUnchecked(tx: Tx, limit: number): Promise<UncheckedLink[]> {
  return tx.$queryRaw<UncheckedLink[]>`
    SELECT "resourceId", "url", "problem" IS NOT NULL AS "again" FROM "LinkCheck" WHERE "checkedAt" IS NULL
    ORDER BY "again", "resourceId" LIMIT ${limit}`
}

/**
 * Saves the result for a URL, unless the check was stopped. A result that isn't `final` leaves the URL to be retried.
 */
export async function saveCheck(
  tx: Tx,
  { resourceId, url }: UncheckedLink,
  { problem, final }: { problem: LinkProblem | null; final: boolean },
): Promise<void> {
  await tx.$executeRaw`
    UPDATE "LinkCheck" SET "checkedAt" = CASE WHEN ${final} THEN clock_timestamp() END, "problem" = ${problem}
    WHERE "resourceId" = ${resourceId}::uuid AND "url" = ${url}`
}

type Counts = Pick<LinkReport, 'total' | 'checked' | 'dead' | 'unknown' | 'lastAt'>

/** The progress and totals of the link check. A URL that was edited since its check doesn't count as dead. */
export async function countChecks(tx: Tx): Promise<Counts> {
  const [counts] = await tx.$queryRaw<[Counts]>`
    SELECT count(*)::int AS "total", count(c."checkedAt")::int AS "checked", max(c."checkedAt") AS "lastAt",
           count(c."checkedAt") FILTER (WHERE c."url" = r."url" AND c."problem" = ANY(${deadProblems}::text[]))::int AS "dead",
           count(c."checkedAt") FILTER (WHERE c."url" = r."url" AND c."problem" <> ALL(${deadProblems}::text[]))::int AS "unknown"
    FROM "LinkCheck" c JOIN "Resource" r ON r."id" = c."resourceId"`
  return counts
}

/** The resources whose URL has a problem: the dead ones first, then by title. */
export async function listDeadLinks(tx: Tx, offset: number, limit: number): Promise<DeadLink[]> {
  return tx.$queryRaw<DeadLink[]>`
    SELECT r."id", r."title", c."url", c."problem"
    FROM "LinkCheck" c JOIN "Resource" r ON r."id" = c."resourceId" AND r."url" = c."url"
    WHERE c."problem" IS NOT NULL AND c."checkedAt" IS NOT NULL
    ORDER BY c."problem" <> ALL(${deadProblems}::text[]), lower(r."title"), r."id" LIMIT ${limit} OFFSET ${offset}`
}
