import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import { checkLiveness } from '#lib/db/liveness-check'
import { env } from '#lib/env'
import type { PageCache } from '#lib/http/cache/page-cache'
import { isTrustedProxy, trustedProxies } from '#lib/http/client-address'
import { passGate } from '#lib/http/gate/gate'
import type { GatedStreams } from '#lib/http/gate/gated-streams'
import { internalClientAddress } from '#lib/http/internal-request'
import { type RequestContext, withRequestContext } from '#lib/http/request-context'
import { pathOf } from '#lib/http/request-url-and-headers'
import { bufferPage } from '#lib/http/response/buffer-page'
import { closeIfBodyUnread } from '#lib/http/response/close-on-unread-body'
import { correctNextErrorStatuses } from '#lib/http/response/next-error-statuses'
import { log } from '#lib/log'
import { allowsAnyOrigin, isApiPath, isStaticFilePath } from '#lib/path-classes'
import { allowedMethodsOf, checkRequest } from './check-request.ts'
import * as steps from './header-steps.ts'
import { OutageWatch } from './outage-watch.ts'
import { RenderQueue } from './render-queue.ts'
import { makeUntrustedProxyWarner } from './untrusted-proxy-warning.ts'

/** Handles a request that passed the checks. */
export type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/**
 * Takes each request through the steps below to `handler`, which has the static files and the routes.
 * docs/architecture.md has the same list. `files` are the paths of the files in `public/`.
 */
export function makeRequestHandler(
  dev: boolean,
  files: ReadonlySet<string>,
  handler: Handler,
  { cache, streams }: { cache?: PageCache | undefined; streams?: GatedStreams } = {},
): RequestListener {
  const { mode, siteUrl, host, trustProxy } = env()
  const proxies = trustedProxies(trustProxy)
  const site: steps.Site = { mode, siteUrl, host, dev, files, proxies, https: siteUrl.startsWith('https:') }
  const warnOfUntrustedProxy = makeUntrustedProxyWarner(env(), (address) => isTrustedProxy(proxies, address))
  const renderQueue = new RenderQueue()
  const outageWatch = new OutageWatch(() => checkLiveness(env()))

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method, url = '/' } = request
    const path = pathOf(url)
    const isInternal = internalClientAddress(request) !== null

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
    steps.normalizeHeaders(request, site, context.address)
    correctNextErrorStatuses(request, context)

    // 4. Send a static file.
    if (isStaticFilePath(path, files)) return callHandler(request, context)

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

    // 8. Answer the API and internal requests at once. The request that caused an internal one has already waited.
    if (isApiPath(path) || isInternal) return callHandler(request, context)

    // 9. Answer from the page cache.
    if (passed !== 'member' && (await cache?.answer(request, context))) return

    // 10. Wait for a turn, and render the page. The site may have been closed meanwhile.
    const begin = async () => {
      if (passed === 'public-site' && (await passGate(request, context)) === 'answered') return
      await callHandler(request, context)
    }
    renderQueue.enqueue({ request, response, begin })
  }

  function callHandler(request: IncomingMessage, context: RequestContext): Promise<void> {
    const { response } = context
    return withRequestContext(context, () => handler(request, response).catch(() => void response.destroy()))
  }

  return (request, response) =>
    void answer(request, response).catch((error) => {
      log().error({ err: error }, 'a request failed before its route')
      response.destroy()
    })
}
