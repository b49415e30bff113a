import { libraryEditRefusal } from '#domains/resources/library/commands-library-pages'
import { mayEditLibrary } from '#domains/resources/library/policy'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, type Tx, transaction } from '#lib/db/client'
import { alphabeticalSql } from '#lib/db/site-language'
import { type FetchLimits, fetchExternalPage } from '#lib/http/outgoing/fetch-external-page'
import { enqueueJob } from '#lib/jobs/queue'
import { pageOf } from '#lib/paging'
import { ok, type Result } from '#lib/result'
import { classifyLinkProblem, type DeadLink, deadProblems, type LinkProblem, type LinkReport } from './view.ts'

/** How many links one job checks. They are checked in parallel, so that the job doesn't hold up queued emails. */
const batchSize = 8

/** The pause before failed links are checked a second time, and the timeout for each of those requests, in ms. */
const retrySettings = { pauseMs: 30_000, timeoutMs: 15_000 }

const enqueueCheck = (tx: Tx, runAt?: Date) =>
  enqueueJob(tx, 'check-links', {}, { key: 'check-links', ...(runAt && { runAt }) })

export async function startLinkCheck(actor: Actor): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  return transaction(async (tx) => {
    await markAllLinksUnchecked(tx)
    await enqueueCheck(tx)
    await recordAuditEntry(tx, actor, { act: 'link-check-started', subject: 'library' })
    return ok(null)
  })
}

/** Stops the link check and keeps the results so far. Idempotent. */
export async function stopLinkCheck(actor: Actor): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  return transaction(async (tx) => {
    if (await cancelPendingLinkChecks(tx))
      await recordAuditEntry(tx, actor, { act: 'link-check-stopped', subject: 'library' })
    return ok(null)
  })
}

/** The job `check-links`: checks a few URLs, then enqueues itself for the rest. Idempotent. */
export async function checkLinks(reach?: Partial<FetchLimits>): Promise<void> {
  const unchecked = await listUncheckedLinks(db(), batchSize)
  const again = unchecked[0]?.again
  await Promise.all(unchecked.filter((link) => link.again === again).map((link) => checkLink(link, reach)))
  const [next] = await listUncheckedLinks(db(), 1)
  if (next) await enqueueCheck(db(), next.again && !again ? new Date(Date.now() + retrySettings.pauseMs) : undefined)
}

async function checkLink(link: UncheckedLink, reach?: Partial<FetchLimits>): Promise<void> {
  const timeout = link.again ? { timeoutMs: retrySettings.timeoutMs } : {}
  const problem = await fetchExternalPage(link.url, { ...timeout, ...reach, maxBytes: 0 }).then(
    ({ status }) => classifyLinkProblem(status),
    (error: { code?: unknown }) => classifyLinkProblem(String(error.code)),
  )
  const final = link.again || problem === null || problem === 'gone' || problem === 'private'
  await saveLinkCheckResult(db(), link, { problem, final })
}

const perPage = 50

/** One page of the results of the latest check for dead links. Only for organizers. */
export async function getDeadLinkReport(actor: Actor, requestedPage = 1): Promise<Result<LinkReport>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const counts = await countLinkCheckResults(db())
  const { page, pages, offset } = pageOf(counts.dead + counts.unknown, requestedPage, perPage)
  return ok({ ...counts, page, pages, links: await listDeadLinks(db(), offset, perPage) })
}

async function markAllLinksUnchecked(tx: Tx): Promise<void> {
  await tx.$executeRaw`
    INSERT INTO "LinkCheck" ("resourceId", "url")
    SELECT "id", "url" FROM "Resource" WHERE "url" IS NOT NULL ORDER BY "id" FOR KEY SHARE
    ON CONFLICT ("resourceId") DO UPDATE SET "url" = excluded."url", "checkedAt" = NULL, "problem" = NULL`
}

async function cancelPendingLinkChecks(tx: Tx): Promise<boolean> {
  return (await tx.linkCheck.deleteMany({ where: { checkedAt: null } })).count > 0
}

/** A URL to check. `again` is true if this is a retry. */
type UncheckedLink = { resourceId: string; url: string; again: boolean }

/**
 * Lists the URLs still to check, retries last. Sorting by the resources' random ids mixes the websites, so none gets
 * many requests at once.
 */
async function listUncheckedLinks(tx: Tx, limit: number): Promise<UncheckedLink[]> {
  return tx.$queryRaw<UncheckedLink[]>`
    SELECT "resourceId", "url", "problem" IS NOT NULL AS "again" FROM "LinkCheck" WHERE "checkedAt" IS NULL
    ORDER BY "again", "resourceId" LIMIT ${limit}`
}

/** Saves one URL's result, unless the link check was stopped. The URL is retried if the result isn't `final`. */
async function saveLinkCheckResult(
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
async function countLinkCheckResults(tx: Tx): Promise<Counts> {
  const [counts] = await tx.$queryRaw<[Counts]>`
    SELECT count(*)::int AS "total", count(c."checkedAt")::int AS "checked", max(c."checkedAt") AS "lastAt",
           count(c."checkedAt") FILTER (WHERE c."url" = r."url" AND c."problem" = ANY(${deadProblems}::text[]))::int AS "dead",
           count(c."checkedAt") FILTER (WHERE c."url" = r."url" AND c."problem" <> ALL(${deadProblems}::text[]))::int AS "unknown"
    FROM "LinkCheck" c JOIN "Resource" r ON r."id" = c."resourceId"`
  return counts
}

/** The resources whose URL has a problem: the dead ones first, then by title. */
async function listDeadLinks(tx: Tx, offset: number, limit: number): Promise<DeadLink[]> {
  return tx.$queryRaw<DeadLink[]>`
    SELECT r."id", r."title", c."url", c."problem"
    FROM "LinkCheck" c JOIN "Resource" r ON r."id" = c."resourceId" AND r."url" = c."url"
    WHERE c."problem" IS NOT NULL AND c."checkedAt" IS NOT NULL
    ORDER BY c."problem" <> ALL(${deadProblems}::text[]), ${alphabeticalSql('r."title"')}, r."id" LIMIT ${limit} OFFSET ${offset}`
}
