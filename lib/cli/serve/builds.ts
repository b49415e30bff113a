import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { enableCompileCache } from 'node:module'
import { join } from 'node:path'
import { isProcessWithSignatureAlive, processSignature } from '#lib/db/embedded/processes'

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
 * Deletes all builds except those in use, the current one, and the previous one, whose files open pages still request.
 * Runs in the background, as builds are large. The stamp file goes first, so a partly deleted build never looks
 * complete.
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

/** When a build was last used. 0 if it was interrupted or never ran, because no open page needs its files then. */
function buildLastUsedAt(folder: string): number {
  if (!existsSync(join(folder, USERS))) return 0
  return statSync(join(folder, STAMP), { throwIfNoEntry: false })?.mtimeMs ?? 0
}
