import type { IncomingMessage, ServerResponse } from 'node:http'
import { outageRetrySeconds } from '#lib/db/outage'
import type { RequestContext } from '#lib/http/request-context'
import { isApiUrl, isMultipart } from '#lib/http/request-url-and-headers'
import { t } from '#lib/translation/t'
import { errorBodyFor } from './error-and-redirect-pages.ts'
import { outagePage } from './outage-page.ts'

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
export function correctNextErrorStatuses(
  request: IncomingMessage,
  response: ServerResponse,
  context: RequestContext,
): void {
  const decodes = isInNextFormat(request)
  const api = isApiUrl(request.url ?? '/')
  let malformed = false
  let status = 200
  Object.defineProperty(response, 'statusCode', {
    configurable: true,
    enumerable: true,
    get: () => status,
    set: (code: number) => {
      if (code === 500 && !response.headersSent) {
        if (context.outage) {
          code = 503
          response.setHeader('Retry-After', outageRetrySeconds)
          if (status !== 503 && request.method === 'GET' && request.headers.rsc === undefined && !api)
            replaceBody(request, response, outagePage(context.nonce, context.diskFull))
        } else if (decodes && (malformed || !context.identified)) {
          malformed = true
          code = 400
        }
      }
      if (code === 405 && status !== 405 && api && !response.headersSent) sendMethodNotAllowed(request, response)
      status = code
    },
  })
}

function sendMethodNotAllowed(request: IncomingMessage, response: ServerResponse): void {
  const allow = request.method === 'POST' ? 'GET, HEAD, OPTIONS' : 'POST, OPTIONS'
  const message = t('This address takes {methods} only.', { methods: allow })
  const { type, body } = errorBodyFor(request, { status: 405, code: 'no-such-method', message })
  response.setHeader('Content-Type', type)
  response.setHeader('Cache-Control', 'no-store')
  response.setHeader('Allow', allow)
  replaceBody(request, response, body)
}

/** Sends `body` in place of Next's output. Removes Accept-Encoding, so Next doesn't compress what we discard. */
function replaceBody(request: IncomingMessage, response: ServerResponse, body: string): void {
  delete request.headers['accept-encoding']
  const end = response.end.bind(response)
  response.write = (() => true) as ServerResponse['write']
  response.end = (() => end(body)) as ServerResponse['end']
}
