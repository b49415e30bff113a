import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { isIPv6 } from 'node:net'
import { join } from 'node:path'
import { performance } from 'node:perf_hooks'
import { setTimeout as wait } from 'node:timers/promises'
import next from 'next'
import { followSiteAccess } from '#lib/auth/site-access'
import { loadSiteLanguage } from '#lib/db/site-language'
import { env } from '#lib/env'
import { PageCache } from '#lib/http/cache/page-cache'
import { renderPageForCache } from '#lib/http/cache/render-for-cache'
import { GatedStreams } from '#lib/http/gate/gated-streams'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { hasReceivedAllNotifications, listen, stopListening } from '#lib/realtime/notify-and-listen'
import { closeStreams } from '#lib/realtime/open-stream-registry'
import { createServerWithTimeouts } from './connection-timeouts.ts'
import { type IdleConnections, trackIdleConnections } from './idle-connections.ts'
import { type Handler, type Handlers, makeRequestHandler } from './request-handler.ts'
import { findRouteBypassingNext } from './routes-bypassing-next.ts'
import { markStopping } from './shutdown-flag.ts'
import { makeStaticFileHandler } from './static-files.ts'

/** A running site. `close` ends the streams and lets requests finish, within ten seconds. */
export type RunningServer = { url: string; close(): Promise<void> }

/**
 * Where and how to serve. In an upgrade, `takesOver` is called once everything is loaded, to ask the old process to
 * release the port. Connections are refused from then until this process listens.
 */
export type ServerOptions = {
  dev: boolean
  port: number
  host: string
  /** The folder that contains this build and the earlier ones. */
  builds?: string
  takesOver?: () => void
}

const closeTimeoutMs = 6_500
/** How long the previous process may take to release the port, in ms. */
const portTimeoutMs = 15_000
/** How long, in ms, an upgrade waits for Next to load all pages. The previous version keeps serving meanwhile. */
const loadTimeoutMs = 45_000
const portRetryMs = 5

/** Starts Next behind our own server, which checks address, host, origin and size before Next sees a request. */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const server = createServerWithTimeouts()
  const idleConnections = trackIdleConnections(server)
  const hostname = reachableHost(options.host)
  const origin = `http://${isIPv6(hostname) ? `[${hostname}]` : hostname}:${options.port}`
  const app = next({
    dev: options.dev,
    dir: process.cwd(),
    // Next requests the target of a server action's redirect from this host and port.
    hostname,
    port: options.port,
    // In production, give Next a dummy server for its WebSocket listener, which would leave unknown Upgrade requests
    // open forever. Our real server then has no such listener, and checks an Upgrade request like any other.
    httpServer: options.dev ? server : createServer(),
  })
  await app.prepare()
  const handlers: Handlers = {
    sendStaticFile: staticFileHandlerOf(options),
    // In development, Next must see every request to reload changed code.
    findRouteBypassingNext: options.dev ? undefined : findRouteBypassingNext,
    next: app.getRequestHandler(),
  }
  const cache = options.dev ? undefined : createPageCache(origin)
  followSiteLanguage(cache)
  const stopFollowingAccess = followSiteAccess()
  const streams = new GatedStreams()
  server.on('request', makeRequestHandler(options.dev, listPublicFilePaths(), handlers, { cache, streams }))
  if (options.dev) server.on('upgrade', app.getUpgradeHandler())
  if (options.takesOver) {
    await waitForIdleEventLoop()
    options.takesOver()
  }
  await listenOnPort(server, options, options.takesOver ? portTimeoutMs : 0)
  return {
    url: env().siteUrl,
    close: async () => {
      await closeServer(server, idleConnections)
      await app.close()
      streams.stop()
      stopFollowingAccess()
      await Promise.all([stopListening(), closeRateLimiters()])
    },
  }
}

function createPageCache(origin: string): PageCache {
  const cache = new PageCache({
    render: (key) => renderPageForCache(origin, key),
    caughtUp: hasReceivedAllNotifications,
  })
  const drop = () => cache.invalidate()
  listen('quorum_pages', drop, drop)
  return cache
}

/** Switches to the language that another process has saved. A failed read is repeated when the database is back. */
function followSiteLanguage(cache: PageCache | undefined): void {
  const load = () =>
    loadSiteLanguage().then(
      () => cache?.invalidate(),
      () => setTimeout(load, 1000).unref(),
    )
  listen('quorum_language', load, load)
}

function staticFileHandlerOf({ builds }: ServerOptions): Handler | undefined {
  const build = process.env.QUORUM_BUILD
  return build && builds ? makeStaticFileHandler(build, builds) : undefined
}

/**
 * Waits until the event loop is idle, which shows that Next has loaded all pages after `prepare`. Loading blocks the
 * loop for seconds and has no completion event, and requests would go unanswered if we took the port meanwhile.
 * Idleness is measured by the loop's utilization, because timer delays are unreliable on a busy machine.
 */
async function waitForIdleEventLoop(): Promise<void> {
  const end = Date.now() + loadTimeoutMs
  for (let idleSamples = 0; idleSamples < 5 && Date.now() < end;) {
    const before = performance.eventLoopUtilization()
    await wait(20)
    idleSamples = performance.eventLoopUtilization(before).utilization < 0.5 ? idleSamples + 1 : 0
  }
}

async function listenOnPort(server: Server, { port, host }: ServerOptions, timeoutMs: number): Promise<void> {
  const end = Date.now() + timeoutMs
  for (;;) {
    try {
      server.listen(port, host)
      await once(server, 'listening')
      return
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE' || Date.now() > end) throw error
      await wait(portRetryMs)
    }
  }
}

/** The address at which the server reaches itself: loopback, if it listens on all interfaces. */
function reachableHost(host: string): string {
  return host === '0.0.0.0' ? '127.0.0.1' : host === '::' ? '::1' : host
}

function listPublicFilePaths(): Set<string> {
  const entries = readdirSync(join(process.cwd(), 'public'), { withFileTypes: true })
  return new Set(entries.filter((entry) => entry.isFile()).map((entry) => `/${entry.name}`))
}

/** Finishes open requests, refuses new connections, and ends streams. */
async function closeServer(server: Server, idleConnections: IdleConnections): Promise<void> {
  markStopping()
  const closed = new Promise<void>((resolve) => server.close(() => resolve()))
  // This sweep runs repeatedly, because a request in progress may still open a new stream.
  const closeStreamsAndIdleConnections = () => {
    closeStreams()
    idleConnections.close()
  }
  closeStreamsAndIdleConnections()
  const deadline = setTimeout(() => server.closeAllConnections(), closeTimeoutMs)
  const sweep = setInterval(closeStreamsAndIdleConnections, 50)
  await closed
  clearTimeout(deadline)
  clearInterval(sweep)
}
