import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { enableCompileCache } from 'node:module'
import { join } from 'node:path'
import { isProcessWithSignatureAlive, processSignature } from '../../programs/processes.mjs'

// Each build has its own folder, named after a hash of its sources. So a running site keeps its files during the next build,
// and returning to an earlier commit reuses its build.

const STAMP = 'quorum-stamp'
const USERS = 'quorum-users'
const COMPILED = 'quorum-compiled'

export function isBuilt(folder: string, hash: string): boolean {
  const stamp = join(folder, STAMP)
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === hash
}

export function markBuildComplete(folder: string, hash: string): void {
  writeFileSync(join(folder, STAMP), hash)
}

/** Records that this process runs from the build, so that `deleteOldBuilds` keeps it. */
export function markBuildInUse(folder: string): void {
  mkdirSync(join(folder, USERS), { recursive: true })
  writeFileSync(join(folder, USERS, processSignature(process.pid)), '')
  utimesSync(join(folder, STAMP), new Date(), new Date())
}

/**
 * Turns on Node's compile cache in the build's folder, if that is writable. The cache saves a third of the CPU time of
 * the next start. Call this before loading the server.
 */
export function enableBuildCompileCache(folder: string): void {
  enableCompileCache(join(folder, COMPILED))
}

/**
 * Deletes old builds in the background, as they are large. Keeps the current build, those that a process uses, and the
 * previous one, from which pages opened before the upgrade still load files.
 * The stamp file, which marks a build as complete, is deleted first in case the deletion is interrupted.
 */
export async function deleteOldBuilds(builds: string, current: string): Promise<void> {
  const others = readdirSync(builds)
    .map((name) => join(builds, name))
    .filter((folder) => folder !== current && !isBuildInUse(folder))
    .sort((left, right) => buildLastUsedAt(right) - buildLastUsedAt(left))
  for (const folder of others.slice(1)) {
    await rm(join(folder, STAMP), { force: true })
    await rm(folder, { recursive: true, force: true })
  }
}

function isBuildInUse(folder: string): boolean {
  const users = join(folder, USERS)
  return existsSync(users) && readdirSync(users).some(isProcessWithSignatureAlive)
}

/** When a build was last used, in ms. An unfinished or never-run build gets 0, so `deleteOldBuilds` ranks it last. */
function buildLastUsedAt(folder: string): number {
  if (!existsSync(join(folder, USERS))) return 0
  return statSync(join(folder, STAMP), { throwIfNoEntry: false })?.mtimeMs ?? 0
}
