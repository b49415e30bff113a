import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { db, type Tx, transaction } from '#lib/db/client'
import { type FetchLimits, fetchExternalPage } from '#lib/http/fetch-external'
import { enqueueJob } from '#lib/jobs/queue'
import { libraryEditRefusal } from '#lib/resources/commands-entries'
import { mayEditLibrary } from '#lib/resources/policy'
import { ok, type Result } from '#lib/result'
import * as store from './store.ts'
import { problemOf } from './view.ts'

/** How many links one job checks. They are checked in parallel, so that the job doesn't hold up queued emails. */
const batchSize = 8

/** The retry of failed links, in ms: the pause before it starts, and the timeout for each request. */
const retrySettings = { pauseMs: 30_000, timeoutMs: 15_000 }

const enqueueCheck = (tx: Tx, runAt?: Date) =>
  enqueueJob(tx, 'check-links', {}, { key: 'check-links', ...(runAt && { runAt }) })

/** Starts a background check of the URLs of all resources. */
export async function startLinkCheck(actor: Actor): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  return transaction(async (tx) => {
    await store.resetChecks(tx)
    await enqueueCheck(tx)
    await recordAuditEntry(tx, actor, { act: 'link-check-started', subject: 'library' })
    return ok(null)
  })
}

/** Stops the link check and keeps the results so far. Idempotent. */
export async function stopLinkCheck(actor: Actor): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  return transaction(async (tx) => {
    if (await store.dropUnchecked(tx))
      await recordAuditEntry(tx, actor, { act: 'link-check-stopped', subject: 'library' })
    return ok(null)
  })
}

/** The job `check-links`: checks a few URLs, then enqueues itself for the rest. Idempotent. */
export async function checkLinks(reach?: Partial<FetchLimits>): Promise<void> {
  const unchecked = await store.listUnchecked(db(), batchSize)
  const again = unchecked[0]?.again
  await Promise.all(unchecked.filter((link) => link.again === again).map((link) => checkLink(link, reach)))
  const [next] = await store.listUnchecked(db(), 1)
  if (next) await enqueueCheck(db(), next.again && !again ? new Date(Date.now() + retrySettings.pauseMs) : undefined)
}

async function checkLink(link: store.UncheckedLink, reach?: Partial<FetchLimits>): Promise<void> {
  const timeout = link.again ? { timeoutMs: retrySettings.timeoutMs } : {}
  const problem = await fetchExternalPage(link.url, { ...timeout, ...reach, maxBytes: 0 }).then(
    ({ status }) => problemOf(status),
    (error: { code?: unknown }) => problemOf(String(error.code)),
  )
  const final = link.again || problem === null || problem === 'gone' || problem === 'private'
  await store.saveCheck(db(), link, { problem, final })
}
