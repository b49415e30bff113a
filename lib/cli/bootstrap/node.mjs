// Chooses the Node for everything else: this machine's own if it is new enough, or one that is installed for Quorum.
import { existsSync, mkdirSync, realpathSync, renameSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { ensureProgram, wantedNode } from '../../programs/install.mjs'
import { giveUp, say } from '../../programs/say.mjs'

/** The oldest that loads TypeScript; used if the wanted one cannot be installed. */
const oldest = '22.18'

/** @type {(version: string) => boolean} */
const isSince = (version) => process.versions.node.localeCompare(version, 'en', { numeric: true }) >= 0

/** Some releases of Node 22 to 25 decode Windows-1252 as Latin-1. */
const readsWindows1252 = () => new TextDecoder('windows-1252').decode(Uint8Array.of(0x80)) === '€'

/** Whether this process has the Node that the site needs. */
export function isFitNode() {
  return isSince(wantedNode) && readsWindows1252()
}

/** Returns the path of Node. Exits with a message if there is none. */
export async function ensureNode() {
  // Release 0.1.0 had Node as an npm package, and npm prefers it to the machine's own. `npm ci` deletes it.
  const stays = !/[\\/]node_modules[\\/]node-/.test(process.execPath)
  if (isFitNode() && stays) return process.execPath
  try {
    return await ensureProgram('nodejs')
  } catch (error) {
    if (stays && isSince(oldest)) {
      say(`using this machine's Node ${process.versions.node}`)
      if (!readsWindows1252()) say('with this Node, imports of Windows-1252 files lose characters such as ’ and €')
      return process.execPath
    }
    return giveUp(
      `${/** @type {Error} */ (error).message}\n\nTo start without this download, install Node ${wantedNode} or newer (this machine has ` +
        `${process.versions.node}). Also install PostgreSQL 13 or newer, or set DATABASE_URL.`,
    )
  }
}

/**
 * Links Node from where npm puts programs, which is first in PATH, so that scripts which start with `env node` run with it
 * too; and from the npm package that brought it in release 0.1.0, whose running sites start their successor with that path.
 * @type {(root: string, node: string) => void}
 */
export function linkNode(root, node) {
  if (process.platform === 'win32') return
  const modules = join(root, 'node_modules')
  for (const folder of [join(modules, '.bin'), join(modules, `node-${process.platform}-${process.arch}`, 'bin')]) {
    const link = join(folder, 'node')
    if (existsSync(link) && realpathSync(link) === realpathSync(node)) continue
    const draft = `${link}.${process.pid}`
    mkdirSync(folder, { recursive: true })
    symlinkSync(node, draft)
    renameSync(draft, link)
  }
}
