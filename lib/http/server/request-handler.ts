import { randomBytes } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { checkLiveness } from '#lib/db/liveness-check'
import { env } from '#lib/env'
import { clientAddress, isThisMachine, isTrustedProxy, trustedProxies } from '#lib/http/client-address'
import { addInternalRequestHeader, internalClientAddress, thisMachine } from '#lib/http/internal-request'
import { ownOrigins, passesOriginCheck } from '#lib/http/origin-check'
import { type RequestContext, withRequestContext } from '#lib/http/request-context'
import { headerOf, isApiUrl, pathOf } from '#lib/http/request-url-and-headers'
import {
  allowsAnyOrigin,
  contentSecurityPolicy,
  crossOriginOpenerPolicyOf,
  crossOriginResourcePolicyOf,
  embedPolicy,
  securityHeaders,
} from '#lib/http/security-headers'
import { paths } from '#lib/paths'
import { bufferPage } from '#lib/http/response/buffer-page'
import { allowedMethodsOf, checkRequest, type RequestCheckSettings } from './check-request.ts'
import { closeIfBodyUnread } from '#lib/http/response/close-on-unread-body'
import { errorBodyFor } from '#lib/http/response/error-and-redirect-pages'
import { passGate } from '#lib/http/gate/gate'
import type { GatedStreams } from '#lib/http/gate/gated-streams'
import type { Verdict } from './host-and-path-checks.ts'
import { correctNextErrorStatuses } from '#lib/http/response/next-error-statuses'
import { OutageWatch } from './outage-watch.ts'
import type { PageCache } from '#lib/http/cache/page-cache'
import { RenderQueue } from './render-queue.ts'
import { isStopping } from './shutdown-flag.ts'
import { findProxyHeader, makeUntrustedProxyWarner } from './untrusted-proxy-warning.ts'

/** Handles a request that passed the checks. */
export type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** Checks each request before Next sees it. `files` are the paths of the files in `public/`. */
export function makeRequestHandler(
  dev: boolean,
  files: ReadonlySet<string>,
  handler: Handler,
  { cache, streams }: { cache?: PageCache | undefined; streams?: GatedStreams } = {},
): (request: IncomingMessage, response: ServerResponse) => void {
  const { mode, siteUrl, host, trustProxy } = env()
  const site: RequestCheckSettings = { mode, siteUrl, host, dev, files }
  const trusted = trustedProxies(trustProxy)
  const warnOfUntrustedProxy = makeUntrustedProxyWarner({ mode, trustProxy }, (address) =>
    isTrustedProxy(trusted, address),
  )
  const https = siteUrl.startsWith('https:')
  const headers = securityHeaders(https)
  const renderQueue = new RenderQueue()
  const outageWatch = new OutageWatch(() => checkLiveness(env()))

  function begin(request: IncomingMessage, context: RequestContext): Promise<void> {
    const { response } = context
    return withRequestContext(context, () => handler(request, response).catch(() => void response.destroy()))
  }

  /** Takes a request through the gate to its route. Only pages wait in the render queue, unless the cache has them. */
  async function answer(request: IncomingMessage, context: RequestContext, isInternal: boolean): Promise<void> {
    const { response } = context

    const passed = await passGate(request, context)
    if (passed === 'answered' || response.writableEnded) return

    if (isApiUrl(request.url ?? '/')) {
      // Any GET of the API may be a stream.
      if (passed !== 'open' && request.method === 'GET') streams?.add(response)
      return begin(request, context)
    }

    // An internal request skips the queue: the request that caused it already has a slot.
    if (isInternal) return begin(request, context)

    if (passed !== 'member' && (await cache?.answer(request, context))) return

    const beginInTurn = async () => {
      // The site may have been closed while the request waited.
      if (passed === 'public-site' && (await passGate(request, context)) === 'answered') return
      await begin(request, context)
    }
    renderQueue.enqueue({ request, response, begin: beginInTurn })
  }

  return (request, response) => {
    const url = request.url ?? '/'
    const path = pathOf(url)

    closeIfBodyUnread(request, response)
    setCommonHeaders(response, path, headers)
    warnOfUntrustedProxy(request)

    const internalAddress = internalClientAddress(request)
    const isInternal = internalAddress !== null
    const verdict = isInternal ? ({ go: true } as const) : checkRequest(request, url, site)
    if (!('go' in verdict)) return sendRefusalOrRedirect(request, response, verdict)

    if (request.method === 'OPTIONS') {
      response.writeHead(204, { allow: allowedMethodsOf(url).join(', ') }).end()
      return
    }

    const address = internalAddress ?? clientAddress(request.socket.remoteAddress ?? '', request.headers, trusted)
    const loopback = isInternal ? internalAddress === thisMachine : comesDirectlyFromThisMachine(request, host)
    const context: RequestContext = { response, address, loopback, nonce: '' }

    if (allowsAnyOrigin(path)) allowAnyOrigin(request, response, site)
    normalizeHeaders(request, site, address)
    correctNextErrorStatuses(request, response, context)

    const isFile = url.startsWith('/_next/static/') || files.has(path)
    if (!isFile) preparePage(request, context, { dev, https })
    if (path === paths.embed()) allowEmbedding(response)

    if (isFile) return void begin(request, context)

    // A form is left to wait: it may be an import, and what it sends may still be saved.
    if (request.method !== 'POST' && !isApiUrl(url)) outageWatch.watch(context)
    if (response.writableEnded) return

    answer(request, context, isInternal).catch(() => response.destroy())
  }
}

function setCommonHeaders(response: ServerResponse, path: string, headers: ReturnType<typeof securityHeaders>): void {
  for (const [name, value] of headers) response.setHeader(name, value)
  response.setHeader('Cross-Origin-Resource-Policy', crossOriginResourcePolicyOf(path))
  response.setHeader('Cross-Origin-Opener-Policy', crossOriginOpenerPolicyOf(path))

  if (isStopping()) response.setHeader('Connection', 'close')
}

function comesDirectlyFromThisMachine(request: IncomingMessage, host: string): boolean {
  return isThisMachine(request.socket, host) && !findProxyHeader(request.headers)
}

/** Gives a response that isn't a static file its nonce and content security policy, and buffers it. */
function preparePage(request: IncomingMessage, context: RequestContext, site: { dev: boolean; https: boolean }): void {
  const { response } = context

  context.nonce = randomBytes(16).toString('base64')
  const policy = contentSecurityPolicy(context.nonce, site)
  request.headers['content-security-policy'] = policy
  response.setHeader('Content-Security-Policy', policy)

  bufferPage(context)

  // Supply a missing User-Agent, or Next would move the metadata out of `<head>`, whatever next.config.ts says.
  if (request.method === 'GET' && !isApiUrl(request.url ?? '/')) request.headers['user-agent'] ||= 'unknown'
}

function allowEmbedding(response: ServerResponse): void {
  response.setHeader('Content-Security-Policy', embedPolicy)
  response.removeHeader('X-Frame-Options')
}

/** Lets any origin read the response (CORS). Removes a cross-site request's cookies, so it gets only public data. */
function allowAnyOrigin(
  request: IncomingMessage,
  response: ServerResponse,
  { mode, siteUrl }: RequestCheckSettings,
): void {
  const header = (name: string) => headerOf(request, name)
  response.setHeader('Access-Control-Allow-Origin', '*')
  if (!passesOriginCheck(header, ownOrigins(mode, siteUrl, header('host')))) delete request.headers.cookie
}

/**
 * Removes proxy headers and normalizes Host and Origin, which we have already checked. Otherwise Next would compare
 * Origin with X-Forwarded-Host, and build the URL of its internal requests from X-Forwarded-Proto.
 */
function normalizeHeaders(request: IncomingMessage, site: RequestCheckSettings, address: string): void {
  const { headers } = request
  for (const name of Object.keys(headers))
    if (name.startsWith('x-forwarded-') || name === 'forwarded') delete headers[name]
  if (site.mode === 'production') headers.host = new URL(site.siteUrl).host
  if (headers.origin !== undefined && !isApiUrl(request.url ?? '/'))
    headers.origin = site.mode === 'production' ? site.siteUrl : `http://${headers.host}`
  addInternalRequestHeader(request, address)
}

function sendRefusalOrRedirect(
  request: IncomingMessage,
  response: ServerResponse,
  verdict: Exclude<Verdict, { go: true }>,
): void {
  if ('redirect' in verdict) {
    response.writeHead(307, { location: verdict.redirect }).end()
    return
  }
  const { status, allow } = verdict
  const { type, body } = errorBodyFor(request, verdict)
  if (allow) response.setHeader('Allow', allow)
  response.writeHead(status, { 'content-type': type, 'cache-control': 'no-store' }).end(body)
}
