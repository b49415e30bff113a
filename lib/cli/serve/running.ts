import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { dataFolder, home, root } from '#lib/cli/command/data-folder'
import { environmentNames, siteModeOf } from '#lib/env'
import { isProcessWithSignatureAlive, processSignature } from '../../programs/processes.mjs'

/**
 * The site that runs on a port. `signature` identifies its process by id and start time. `keeper` is the signature of
 * its supervisor, or null if it has none. A site without a supervisor cannot be upgraded while it runs.
 */
export type RunningSite = { signature: string; keeper: string | null; build: string }

export function findRunningSite(port: number): RunningSite | null {
  try {
    const site = JSON.parse(readFileSync(runningSiteFileOf(port), 'utf8')) as RunningSite
    return isProcessWithSignatureAlive(site.signature) ? site : null
  } catch {
    return null
  }
}

/** Registers this process as the running site. Returns the function that removes the entry. */
export function registerRunningSite(port: number, build: string): () => void {
  // QUORUM_KEEPER is the supervisor's process id. Use it only if that process is our parent. The variable may be
  // inherited from the supervisor of another command, such as `npm test`, which an upgrade would then restart.
  const supervisor = Number(process.env.QUORUM_KEEPER) === process.ppid ? process.ppid : 0
  const site: RunningSite = {
    signature: processSignature(process.pid),
    keeper: supervisor ? processSignature(supervisor) : null,
    build,
  }
  const file = runningSiteFileOf(port)
  mkdirSync(dataFolder(siteModeOf(process.env)), { recursive: true })
  writeFileSync(`${file}.${process.pid}`, JSON.stringify(site))
  renameSync(`${file}.${process.pid}`, file)
  if (supervisor) saveSiteInfoForCli(site, port)
  return () => {
    if (findRunningSite(port)?.signature === site.signature) rmSync(file, { force: true })
  }
}

/**
 * Records this site, so that commands started without its settings can find it (bootstrap/settings.mjs). Stores the
 * names of the settings, never their values.
 */
function saveSiteInfoForCli({ signature, build }: RunningSite, port: number): void {
  const settings = environmentNames.filter((name) => process.env[name])
  const info = { signature, port, build, version: quorumVersion(), data: dataFolder(siteModeOf(process.env)), settings }

  mkdirSync(dirname(siteInfoFileOf(port)), { recursive: true })
  writeFileSync(siteInfoFileOf(port), JSON.stringify(info))
}

/**
 * Whether this site has run before, with older code. In local mode, each edit makes a new build, so only a new version
 * counts there. A record without either is of older code too.
 */
export function isUpgrade(port: number, build: string): boolean {
  const last = readSiteInfo(port)
  const mode = siteModeOf(process.env)
  if (last?.data !== dataFolder(mode)) return false

  return mode === 'local' ? last.version !== quorumVersion() : last.build !== build
}

function readSiteInfo(port: number): { data: string; build?: string; version?: string } | null {
  try {
    return JSON.parse(readFileSync(siteInfoFileOf(port), 'utf8'))
  } catch {
    return null
  }
}

export function quorumVersion(): string {
  return (JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string }).version
}

function siteInfoFileOf(port: number): string {
  return join(home, '.data', 'sites', `${port}.json`)
}

export function pidOf(signatureText: string): number {
  return Number.parseInt(signatureText, 10)
}

function runningSiteFileOf(port: number): string {
  return join(dataFolder(siteModeOf(process.env)), `site-${port}.json`)
}
