import type { IncomingMessage, ServerResponse } from 'node:http'
import { Readable } from 'node:stream'
import { bearerToken } from '#lib/auth/access-token'
import { outageMessage, outageRetrySeconds } from '#lib/db/outage'
import { largestTextBody } from '#lib/http/handler/body-limit'
import { badTokenError, checkOrigin } from '#lib/http/handler/handle-json-route'
import { bodyKind, readBody } from '#lib/http/handler/read-request-body'
import type { RequestContext } from '#lib/http/request-context'
import { headerOf, isApiUrl, pathOf, webHeadersOf } from '#lib/http/request-url-and-headers'
import { errorBodyFor, type SentForm, signInFirstBodyFor } from '#lib/http/response/error-and-redirect-pages'
import { sendOutagePage } from '#lib/http/response/send-outage-page'
import { log } from '#lib/log'
import { isPagePath } from '#lib/path-classes'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

// The gate's own answers. Each depends only on the request, so none tells whether an address exists.

// Not translated: a header.
const neverStored = { 'cache-control': 'private, no-store' }
// Not translated: a header.
const challenge = { 'www-authenticate': 'Bearer' }

function asksForPage({ method, url = '/' }: IncomingMessage): boolean {
  return (method === 'GET' || method === 'HEAD') && isPagePath(pathOf(url))
}

/**
 * A page leads to the sign-in and back, and anything else gets 401. So does Next's router, which then loads the whole
 * page: after a redirect it would keep the header of a member who is no longer signed in.
 */
export function sendSignInFirst(request: IncomingMessage, response: ServerResponse): void {
  if (response.headersSent) return

  const url = request.url ?? '/'
  if (asksForPage(request) && request.headers.rsc === undefined) {
    response.writeHead(307, { ...neverStored, location: paths.signIn(url) }).end()
    return
  }

  const { type, body } = signInFirstBodyFor(request, refusalOf(request))
  response.writeHead(401, { ...neverStored, ...challenge, 'content-type': type }).end(body)
}

function refusalOf(request: IncomingMessage): { code: string; message: string } {
  if (bearerToken(headerOf(request, 'authorization')) !== null && isApiUrl(request.url ?? '/'))
    return badTokenError().failure

  return { code: 'members-only', message: t('This site is for members only. Please sign in.') }
}

export function sendNotFound(request: IncomingMessage, response: ServerResponse): void {
  if (response.headersSent) return

  const message = t('This site is for members only, so it doesn’t have this page.')
  const { type, body } = errorBodyFor(request, { status: 404, code: 'not-found', message })
  response.writeHead(404, { ...neverStored, 'content-type': type }).end(body)
}

/** The answer if the setting or the session can't be read: what the route itself would say during an outage. */
export async function sendUnavailable(
  request: IncomingMessage,
  context: RequestContext,
  error: unknown,
): Promise<void> {
  log().error({ err: error }, 'could not find out who may read the site')
  if (asksForPage(request)) return sendOutagePage(context)

  const sent = await readSentForm(request)
  if (context.response.headersSent) return

  const refusal = { status: 503, code: 'unavailable', message: outageMessage(error) }
  const { type, body } = errorBodyFor(request, refusal, sent)
  const headers = { 'cache-control': 'no-store', 'content-type': type, 'retry-after': String(outageRetrySeconds) }
  context.response.writeHead(503, headers).end(body)
}

/** What a plain form of this site sent, so that the error page can offer to send it again. */
async function readSentForm(request: IncomingMessage): Promise<SentForm | undefined> {
  const action = pathOf(request.url ?? '/')
  if (request.method !== 'POST' || !isApiUrl(action)) return undefined

  const head = new Request(`http://here${action}`, { method: 'POST', headers: webHeadersOf(request) })
  if (bodyKind(head) !== 'form' || !checkOrigin(head).ok) return undefined

  const withBody = { body: Readable.toWeb(request) as ReadableStream, duplex: 'half' }
  const values = await readBody(new Request(head, withBody), 'form', largestTextBody)
  return values.ok ? { action, values: values.value as SentForm['values'] } : undefined
}
