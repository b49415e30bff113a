import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import { checkLiveness } from '#lib/db/liveness-check'
import { env } from '#lib/env'
import type { PageCache } from '#lib/http/cache/page-cache'
import { isTrustedProxy, trustedProxies } from '#lib/http/client-address'
import { passGate } from '#lib/http/gate/gate'
import type { GatedStreams } from '#lib/http/gate/gated-streams'
import { internalClientOf } from '#lib/http/internal-request'
import { type RequestContext, withRequestContext } from '#lib/http/request-context'
import { pathOf } from '#lib/http/request-url-and-headers'
import { bufferPage } from '#lib/http/response/buffer-page'
import { closeIfBodyUnread } from '#lib/http/response/close-on-unread-body'
import { correctNextErrorStatuses } from '#lib/http/response/next-error-statuses'
import { log } from '#lib/log'
import { allowsAnyOrigin, isApiPath, isBuildFilePath, isStaticFilePath } from '#lib/path-classes'
import { allowedMethodsOf, checkRequest } from './check-request.ts'
import * as steps from './header-steps.ts'
import { OutageWatch } from './outage-watch.ts'
import { RenderQueue } from './render-queue.ts'
import { makeUntrustedProxyWarner } from './untrusted-proxy-warning.ts'

/** Handles a request that passed the checks. */
export type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** What can answer a request. Without the first two, as in development, Next answers everything. */
export type Handlers = {
  sendStaticFile?: Handler | undefined
  findRouteBypassingNext?: ((request: IncomingMessage) => Handler | undefined) | undefined
  next: Handler
}

/**
 * Takes each request through the steps below. docs/architecture.md has the same list. `files` are the paths of the files in
 * `public/`.
 */
export function makeRequestHandler(
  dev: boolean,
  files: ReadonlySet<string>,
  { next, sendStaticFile = next, findRouteBypassingNext }: Handlers,
  { cache, streams }: { cache?: PageCache | undefined; streams?: GatedStreams } = {},
): RequestListener {
  const { mode, siteUrl, host, trustProxy } = env()
  const proxies = trustedProxies(trustProxy)
  const site: steps.Site = { mode, siteUrl, host, dev, files, proxies, https: siteUrl.startsWith('https:') }
  const warnOfUntrustedProxy = makeUntrustedProxyWarner(env(), (address) => isTrustedProxy(proxies, address))
  const renderQueue = new RenderQueue()
  const outageWatch = new OutageWatch(() => checkLiveness(env()))
  const staticHandlerOf = (path: string) => (isBuildFilePath(path) ? sendStaticFile : next)

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method, url = '/' } = request
    const path = pathOf(url)
    const isInternal = internalClientOf(request) !== null

    // 1. Set the headers that every answer has.
    closeIfBodyUnread(request, response)
    steps.setCommonHeaders(response, path, site)

    // 2. Check method, path, host, origin and size.
    warnOfUntrustedProxy(request)
    const verdict = isInternal ? ({ go: true } as const) : checkRequest(request, url, site)
    if (!('go' in verdict)) return steps.sendRefusalOrRedirect(response, verdict)
    if (method === 'OPTIONS') return void response.writeHead(204, { allow: allowedMethodsOf(url).join(', ') }).end()

    // 3. Find the client's address, and prepare the request for Next.
    const context: RequestContext = { response, ...steps.clientOf(request, site), nonce: '' }
    if (allowsAnyOrigin(path)) steps.allowAnyOrigin(request, response, site)
    steps.normalizeHeaders(request, site, context)
    correctNextErrorStatuses(request, context)

    // 4. Send a static file. Next sends those in `public/`.
    if (isStaticFilePath(path, files)) return call(staticHandlerOf(path), request, context)

    // 5. Make a nonce, and buffer the answer if it is a page.
    steps.setPageHeaders(request, context, site)
    bufferPage(context)

    // 6. Watch for a frozen database. A form is left to wait: it may be an import, and may still be saved.
    if (method !== 'POST' && !isApiPath(path)) outageWatch.watch(context)
    if (response.writableEnded) return

    // 7. Pass the gate. It keeps checking a GET of the API, which may be a stream.
    const passed = await passGate(request, context)
    if (passed === 'answered' || response.writableEnded) return
    if (passed !== 'open' && method === 'GET' && isApiPath(path)) streams?.add(response)

    // 8. Call a route that bypasses Next, such as that of a vote.
    const route = findRouteBypassingNext?.(request)
    if (route) return call(route, request, context)

    // 9. Pass the API and internal requests to Next at once. The request that caused an internal one has already waited.
    if (isApiPath(path) || isInternal) return call(next, request, context)

    // 10. Answer from the page cache.
    if (passed !== 'member' && (await cache?.answer(request, context))) return

    // 11. Wait for a turn, and let Next render the page. The site may have been closed meanwhile.
    const begin = async () => {
      if (passed === 'public-site' && (await passGate(request, context)) === 'answered') return
      await call(next, request, context)
    }
    renderQueue.enqueue({ request, response, begin })
  }

  return (request, response) =>
    void answer(request, response).catch((error) => {
      log().error({ err: error }, 'a request failed before its route')
      response.destroy()
    })
}

function call(handler: Handler, request: IncomingMessage, context: RequestContext): Promise<void> {
  const { response } = context
  return withRequestContext(context, () => handler(request, response).catch(() => void response.destroy()))
}
