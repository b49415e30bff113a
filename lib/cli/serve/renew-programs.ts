import { realpathSync } from 'node:fs'
import { readPackageMetadata } from '#lib/cli/package/packed'
import { findProgram } from '../../programs/install.mjs'
import { renewPrograms } from '../../programs/renew.mjs'
import { ensureNode, isSupportedNode } from '../bootstrap/node.mjs'

/**
 * Renews the site's own Node and PostgreSQL. If this process runs on the Node that was replaced, the
 * command starts over on the new one, with the same process id. So call this before opening anything.
 */
export async function renewProgramsForUpgrade(): Promise<void> {
  const ownNode = findProgram('nodejs')
  const runsOnOwnNode = ownNode !== null && realpathSync(ownNode) === process.execPath

  const renewed = await renewPrograms()
  if (runsOnOwnNode && renewed.includes('nodejs')) startOverOn(ownNode)
}

/**
 * Restarts this process on a supported Node. A supervisor outlives upgrades, and starts each new version on the Node that it
 * began with. Call this before opening any file or connection.
 */
export async function switchToSupportedNode(): Promise<void> {
  if (!isSupportedNode()) startOverOn(await ensureNode())
}

function startOverOn(node: string): void {
  // run-packed.ts has taken the command's name out of the arguments.
  const command = readPackageMetadata() ? ['start'] : []
  process.execve?.(node, [node, ...process.execArgv, ...process.argv.slice(1), ...command])
}
