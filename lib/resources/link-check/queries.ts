import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { libraryEditRefusal } from '#lib/resources/commands-entries'
import { mayEditLibrary } from '#lib/resources/policy'
import { ok, type Result } from '#lib/result'
import * as store from './store.ts'
import type { LinkReport } from './view.ts'

const perPage = 50

/** One page of the results of the latest check for dead links. Only for organizers. */
export async function getLinkReport(actor: Actor, requestedPage = 1): Promise<Result<LinkReport>> {
  if (!mayEditLibrary(actor)) return libraryEditRefusal()
  const counts = await store.countChecks(db())
  const pages = Math.max(1, Math.ceil((counts.dead + counts.unknown) / perPage))
  const page = Math.min(requestedPage, pages)
  return ok({ ...counts, page, pages, links: await store.listDeadLinks(db(), (page - 1) * perPage, perPage) })
}
