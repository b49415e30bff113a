import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { home } from '#lib/cli/command/data-folder'
import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep } from '#lib/cli/command/steps'
import type { Env } from '#lib/env'
import { isProcessWithSignatureAlive } from '../../programs/processes.mjs'
import { formatSiteLinksForBanner } from './banner.ts'
import { findRunningSite, pidOf, type RunningSite } from './running.ts'
import { connectAndMigrateDatabase } from './site.ts'

const POLL_MS = 50
const START_TIMEOUT_MS = 90_000

/**
 * Migrates the database, then has the running site's supervisor start the new version. The old version serves until the
 * new one responds, and keeps running if anything fails.
 */
export async function upgradeRunningSite(
  lifecycle: Lifecycle,
  env: Env,
  site: RunningSite,
  build: string,
): Promise<void> {
  if (site.build === build) {
    printStep('the site is already running, and nothing has changed since')
    console.log(formatSiteLinksForBanner(env))
    return
  }
  await connectAndMigrateDatabase(lifecycle, { translates: true })
  printStep('the running site is handing over')
  const supervisorPid = pidOf(site.keeper ?? '')
  const { successors } = readSupervisorStatus(supervisorPid)
  process.kill(supervisorPid, 'SIGUSR2')
  await lifecycle.open(() => waitForNewVersion(env.port, site, () => readSupervisorStatus(supervisorPid), successors))
  printStep('the new version is running')
  console.log(formatSiteLinksForBanner(env))
}

/** The status file that the supervisor writes (lib/cli/bootstrap/supervisor.mjs), from the first upgrade on. */
type SupervisorStatus = { successors: number; children: number[] }

function readSupervisorStatus(supervisorPid: number): SupervisorStatus {
  try {
    return JSON.parse(readFileSync(join(home, '.data', `keeper-${supervisorPid}.json`), 'utf8')) as SupervisorStatus
  } catch {
    return { successors: 0, children: [] }
  }
}

async function waitForNewVersion(
  port: number,
  before: RunningSite,
  readStatus: () => SupervisorStatus,
  earlier: number,
): Promise<void> {
  const end = Date.now() + START_TIMEOUT_MS
  let hasStarted = false
  for (;;) {
    const { successors, children } = readStatus()
    const site = findRunningSite(port)
    if (site && site.signature !== before.signature) return
    const isNewAlive = children.some((pid) => pid !== pidOf(before.signature))
    hasStarted ||= isNewAlive || successors > earlier
    if (isNewAlive && Date.now() > end)
      throw new Refusal(
        'The new version is still starting, and takes over once it is ready. Watch the output of the running site.',
      )
    if ((hasStarted && !isNewAlive) || Date.now() > end) break
    await wait(POLL_MS)
  }
  const isOldAlive = isProcessWithSignatureAlive(before.signature)
  throw new Refusal(
    `The new version did not start. The output of the running site has its error. ` +
      (isOldAlive ? 'The old version is still running.' : 'The old version has stopped, too. Start it again.'),
  )
}

/** Stops the old version once the new one is loaded. The old one stops listening, then finishes its requests. */
export function stopOldVersion(site: RunningSite): void {
  printStep('ready; the old version is finishing its open requests')
  process.kill(pidOf(site.signature), 'SIGTERM')
}
