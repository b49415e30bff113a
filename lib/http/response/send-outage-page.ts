import { ServerResponse } from 'node:http'
import { outageRetrySeconds } from '#lib/db/outage'
import type { RequestContext } from '#lib/http/request-context'
import { outagePage } from './outage-page.ts'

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
    'retry-after': outageRetrySeconds,
  }

  // Node's own methods, because Next's compression and our buffer may have replaced those of this response.
  Reflect.apply(ServerResponse.prototype.writeHead, response, [503, headers])
  Reflect.apply(ServerResponse.prototype.end, response, [body])

  discardLaterOutput(response)
}

/** The render continues when the database does, and Node would throw at its headers and its body. */
function discardLaterOutput(response: ServerResponse): void {
  const ignore = () => response

  for (const method of ['setHeader', 'appendHeader', 'removeHeader', 'writeHead', 'flushHeaders', 'write', 'end'])
    Object.assign(response, { [method]: ignore })
}
