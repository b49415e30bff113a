import { readFileSync } from 'node:fs'
import { flushCompileCache } from 'node:module'
import { dirname, join } from 'node:path'
import { inContainer, root } from '#lib/cli/command/data-folder'
import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { toolEnvironment } from '#lib/cli/command/run'
import { printStep } from '#lib/cli/command/steps'
import { readPackageMetadata } from '#lib/cli/package/packed'
import type { Env } from '#lib/env'
import { log } from '#lib/log'
import { collectProcessMetrics } from '#lib/metrics/prometheus-metrics'
import { measureRequests } from '#lib/metrics/requests'
import { deriveServerActionKey } from './action-keys.ts'
import { containerBanner, startupBanner } from './banner.ts'
import { deleteOldBuilds, markBuildInUse } from './builds.ts'
import { keepHeapSmall } from './heap.ts'
import { describeHeldItems } from './held-items.ts'
import { type RunningSite, registerRunningSite } from './running.ts'
import { stopOldVersion } from './upgrade.ts'

/** The time limit for closing the server and the worker. A shutdown has 10 seconds, and the database needs 3. */
const CLOSE_MS = 7_000

/** What to serve: a build, or the sources ('dev'). In an upgrade, `after` is the running site to replace. */
export type ServeTarget = BuildToServe | 'dev'
type BuildToServe = { build: string; after: RunningSite | null }

/** Starts server and worker in this process, prints the site's URL, and runs until stopped. */
export async function serve(lifecycle: Lifecycle, env: Env, serving: ServeTarget): Promise<never> {
  const dev = serving === 'dev'
  // We handle signals ourselves: Next's handler would exit while jobs and streams are active.
  Object.assign(process.env, {
    NEXT_MANUAL_SIG_HANDLE: 'true',
    ...toolEnvironment,
    NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: deriveServerActionKey(env.secret),
    NEXTAUTH_URL: env.siteUrl,
    NODE_ENV: dev ? 'development' : 'production',
    ...(!dev && { QUORUM_BUILD: serving.build, __NEXT_PRIVATE_STANDALONE_CONFIG: nextjsConfigJsonOf(serving) }),
  })
  const { startServer } = await import('#lib/http/server/server')
  collectProcessMetrics()
  measureRequests()
  const open = async () => {
    const worker = env.worker === 'inside' ? await startJobWorker() : undefined
    try {
      const { after } = dev ? { after: null } : serving
      const server = await startServer({
        dev,
        port: env.port,
        host: env.host,
        ...(!dev && { builds: dirname(currentVersionFolder(serving.build)) }),
        ...(after && { takesOver: () => stopOldVersion(after) }),
      })
      // After an upgrade, retry waiting emails: the old worker may just have tried them with the old settings.
      if (after) await (await import('#domains/mail/send')).retryWaitingMails()
      return { worker, server, unregister: dev || inContainer ? undefined : finishStartup(env, serving.build) }
    } catch (error) {
      await worker?.stop()
      throw error
    }
  }
  await startHealthChecks(lifecycle, { hasWorker: env.worker === 'inside' })
  await lifecycle.open(
    open,
    ({ server, worker, unregister: forget }) => Promise.all([server.close(), worker?.stop()]).finally(forget),
    CLOSE_MS,
  )
  // `keepHeapSmall` changes a V8 flag, which invalidates Node's compile cache, so it runs after the code has loaded.
  if (!dev) keepHeapSmall()
  printStep(dev ? 'the development server is running' : 'the site is running')
  console.log(inContainer ? containerBanner(env) : startupBanner(env))
  return lifecycle.untilStopped()
}

/**
 * The build's Next configuration as JSON. Given this, Next skips next.config.ts, which would need a compiler.
 * In an upgrade, Next preloads all pages, since the old version still answers during the second or two that this takes.
 * On a normal start, each page is loaded when it is first opened.
 */
function nextjsConfigJsonOf({ build, after }: BuildToServe): string {
  const { config } = JSON.parse(readFileSync(join(root, build, 'required-server-files.json'), 'utf8'))
  const experimental = { ...config.experimental, preloadEntriesOnStart: after !== null }
  return JSON.stringify({ ...config, experimental, outputFileTracingRoot: root, turbopack: { root } })
}

/** Runs once the site responds. Marks the build as used, deletes old ones, and registers the site for `npm start`. */
function finishStartup(env: Env, build: string): () => void {
  const folder = currentVersionFolder(build)
  markBuildInUse(folder)
  // Node writes the compile cache only at exit, so a killed process would lose it.
  flushCompileCache()
  deleteOldBuilds(dirname(folder), folder).catch((error: unknown) =>
    log().warn({ err: error }, 'could not delete old builds'),
  )
  return registerRunningSite(env.port, build)
}

/** The folder that holds this version: its build, or the copy that run-packed.ts made of an installed package. */
export function currentVersionFolder(build: string): string {
  return readPackageMetadata() && !inContainer ? dirname(root) : join(root, build)
}

/** Starts the health checks and, in a process with a worker, the daily backup. */
export async function startHealthChecks(lifecycle: Lifecycle, options: { hasWorker: boolean }): Promise<void> {
  await lifecycle.open(
    async () => (await import('#domains/health/monitor')).startHealthMonitor(options),
    (started) => started.stop(),
  )
}

export async function startJobWorker(): Promise<{ stop(): Promise<void> }> {
  const [{ startWorker }, { workers }, { closeTransport }, { retryWaitingMails }, { holdAfterRestore }] =
    await Promise.all([
      import('#lib/jobs/worker'),
      import('#domains/wire'),
      import('#domains/mail/transport'),
      import('#domains/mail/send'),
      import('#domains/events/messages/hold-after-restore'),
    ])
  const held = await holdAfterRestore()
  if (held.length > 0) console.log(describeHeldItems(held))

  await retryWaitingMails()
  const worker = await startWorker(workers)
  return { stop: () => worker.stop().finally(closeTransport) }
}
