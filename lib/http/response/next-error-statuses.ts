import type { IncomingMessage, ServerResponse } from 'node:http'
import { outageRetrySeconds } from '#lib/db/outage'
import type { RequestContext } from '#lib/http/request-context'
import { isApiUrl, isMultipart } from '#lib/http/request-url-and-headers'
import { errorBodyFor, methodNotAllowed } from './error-and-redirect-pages.ts'
import { outagePage } from './outage-page.ts'
import { mapStatus, replaceBody } from './patches.ts'

/** Whether the request looks like one from Next's client code. Next answers 500 if it can't decode such a request. */
const isInNextFormat = (request: IncomingMessage) =>
  isMultipart(request) ||
  ['next-action', 'rsc', 'next-router-state-tree'].some((name) => request.headers[name] !== undefined)

/**
 * Corrects statuses that Next gets wrong. Client input must never cause a 5xx.
 * - A 500 becomes 400 if the request is in Next's own format and our code has not read the session yet, because Next
 * then failed to decode it. Our actions parse their form before reading the session, and have no effect until then. The
 * error is still logged.
 * - A 500 during a database outage becomes 503 with Retry-After, and a page that needs no database.
 * - A 405 under /api gets a body with an error code, and the allowed methods.
 */
export function correctNextErrorStatuses(request: IncomingMessage, context: RequestContext): void {
  const { response } = context
  const decodes = isInNextFormat(request)
  const api = isApiUrl(request.url ?? '/')
  let malformed = false

  function reportOutage(): 503 {
    response.setHeader('Retry-After', outageRetrySeconds)

    const isWholePage = request.method === 'GET' && request.headers.rsc === undefined && !api
    if (isWholePage && response.statusCode !== 503) replaceBody(response, outagePage(context.nonce, context.diskFull))
    return 503
  }

  mapStatus(response, (status) => {
    if (status === 405 && api && response.statusCode !== 405) sendMethodNotAllowed(request, response)
    if (status !== 500) return status
    if (context.outage) return reportOutage()

    malformed ||= decodes && !context.identified
    return malformed ? 400 : 500
  })
}

function sendMethodNotAllowed(request: IncomingMessage, response: ServerResponse): void {
  const error = methodNotAllowed(request.method === 'POST' ? ['GET', 'HEAD', 'OPTIONS'] : ['POST', 'OPTIONS'])
  const { type, body } = errorBodyFor(request, error)

  response.setHeader('Content-Type', type)
  response.setHeader('Cache-Control', 'no-store')
  response.setHeader('Allow', error.allow)
  replaceBody(response, body)
}
