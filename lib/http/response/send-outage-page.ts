import { outageRetrySeconds } from '#lib/db/outage'
import type { RequestContext } from '#lib/http/request-context'
import { outagePage } from './outage-page.ts'
import { sendInstead } from './patches.ts'

/**
 * Answers a request that Next or the page cache may still be working on, unless its answer has begun. Next's router
 * takes the 503 as a reason to load the address as a whole page, which then shows the outage.
 */
export function sendOutagePage({ response, nonce }: RequestContext): void {
  if (response.headersSent) return

  const body = Buffer.from(outagePage(nonce))
  const headers = {
    'content-type': 'text/html; charset=utf-8',
    'content-length': body.length,
    'cache-control': 'no-store',
    'retry-after': String(outageRetrySeconds),
  }

  sendInstead(response, 503, headers, body)
}
