import type { Actor } from '../../auth/actor.ts'
import { recordAct } from '../../auth/audit.ts'
import { db, type Tx, transaction } from '../../db/client.ts'
import { getOutside, type Reach } from '../../http/get-outside.ts'
import { enqueueJob } from '../../jobs/queue.ts'
import { ok, type Result } from '../../result.ts'
import { notYours } from '../commands-entries.ts'
import { mayEditLibrary } from '../policy.ts'
import * as store from './store.ts'
import { problemOf } from './view.ts'

/** Links per job. They are checked side by side, so a job takes five seconds at most, and emails don't wait behind it. */
const atOnce = 8

const enqueueCheck = (tx: Tx) => enqueueJob(tx, 'check-links', {}, { key: 'check-links' })

/** Starts to check the URLs of all resources in the background. */
export async function startLinkCheck(actor: Actor): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return notYours()
  return transaction(async (tx) => {
    await store.resetChecks(tx)
    await enqueueCheck(tx)
    await recordAct(tx, actor, { act: 'link-check-started', subject: 'library' })
    return ok(null)
  })
}

/** Stops the check, and keeps what it has found. Idempotent. */
export async function stopLinkCheck(actor: Actor): Promise<Result<null>> {
  if (!mayEditLibrary(actor)) return notYours()
  return transaction(async (tx) => {
    if (await store.dropUnchecked(tx)) await recordAct(tx, actor, { act: 'link-check-stopped', subject: 'library' })
    return ok(null)
  })
}

/** The job `check-links`: checks a few URLs, then enqueues itself for the rest. Idempotent. */
export async function checkLinks(reach?: Partial<Reach>): Promise<void> {
  const links = await store.listUnchecked(db(), atOnce)
  await Promise.all(
    links.map(async ({ resourceId, url }) => {
      const outcome = await getOutside(url, { ...reach, mostRead: 0 }).then(
        ({ status }) => status,
        (error: { code?: unknown }) => String(error.code),
      )
      await store.saveCheck(db(), resourceId, url, problemOf(outcome))
    }),
  )
  if (links.length === atOnce) await enqueueCheck(db())
}
