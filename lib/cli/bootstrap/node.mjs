// Chooses the Node binary that runs the commands: this machine's if it is new enough, or else one installed for Quorum.
import { existsSync, mkdirSync, realpathSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { ensureProgram, minimumNodeVersion } from '../../programs/install.mjs'
import { exitWithError } from '../../programs/output.mjs'

export function isSupportedNode() {
  return process.versions.node.localeCompare(minimumNodeVersion, 'en', { numeric: true }) >= 0
}

/** Returns the path of a suitable Node, and installs one if needed. Exits with a message if that fails. */
export async function ensureNode() {
  if (isSupportedNode()) return process.execPath
  try {
    return await ensureProgram('nodejs')
  } catch (error) {
    return exitWithError(
      `${/** @type {Error} */ (error).message}\n\nTo start without this download, install Node ${minimumNodeVersion} or newer (this machine has ` +
        `${process.versions.node}). Also install PostgreSQL 13 or newer, or set DATABASE_URL.`,
    )
  }
}

/**
 * Links the chosen Node into node_modules/.bin, which is first in PATH, for scripts that start with `env node`.
 * @type {(root: string, node: string) => void}
 */
export function linkNode(root, node) {
  if (process.platform === 'win32') return

  const folder = join(root, 'node_modules', '.bin')
  const link = join(folder, 'node')
  if (existsSync(link) && realpathSync(link) === realpathSync(node)) return

  const draft = `${link}.${process.pid}`
  mkdirSync(folder, { recursive: true })
  symlinkSync(node, draft)
  renameSync(draft, link)
}
