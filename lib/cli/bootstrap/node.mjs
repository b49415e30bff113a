// Chooses the Node binary that runs the commands: this machine's if it is new enough, or else one installed for Quorum.
import { existsSync, mkdirSync, realpathSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { ensureProgram, minimumNodeVersion } from '../../programs/install.mjs'
import { exitWithError, printProgress } from '../../programs/output.mjs'

/** The oldest Node that runs TypeScript. It is accepted only if `minimumNodeVersion` cannot be installed. */
const oldestFallback = '22.18'

/** @type {(version: string) => boolean} */
const isNodeAtLeast = (version) => process.versions.node.localeCompare(version, 'en', { numeric: true }) >= 0

/** Whether this Node decodes Windows-1252 correctly. Some releases of Node 22 to 25 treat it as Latin-1. */
const readsWindows1252 = () => new TextDecoder('windows-1252').decode(Uint8Array.of(0x80)) === '€'

export function isSupportedNode() {
  return isNodeAtLeast(minimumNodeVersion) && readsWindows1252()
}

/** Returns the path of a suitable Node, and installs one if needed. Exits with a message if that fails. */
export async function ensureNode() {
  if (isSupportedNode()) return process.execPath
  try {
    return await ensureProgram('nodejs')
  } catch (error) {
    if (isNodeAtLeast(oldestFallback)) {
      printProgress(`using this machine's Node ${process.versions.node}`)
      if (!readsWindows1252())
        printProgress('with this Node, imports of Windows-1252 files lose characters such as ’ and €')
      return process.execPath
    }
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
