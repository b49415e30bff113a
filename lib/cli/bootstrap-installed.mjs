// Runs `npx quorum COMMAND`, in an installed package with a finished build. Plain JavaScript for Node 18.
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { exitWithError } from '../programs/output.mjs'
import { withAllocatorSettings } from './bootstrap/allocator-settings.mjs'
import { callFor } from './bootstrap/command-line.mjs'
import { heapOptionsOf } from './bootstrap/heap-options.mjs'
import { helpFor, operatorCommands } from './bootstrap/help.mjs'
import { ensureNode } from './bootstrap/node.mjs'
import { resolveSettings, SettingsError } from './bootstrap/settings.mjs'
import { supervise } from './bootstrap/supervisor.mjs'
import { adviseWslOnFailure, requireAsciiPath } from './bootstrap/windows.mjs'

const home = process.cwd()
process.env.QUORUM_STARTED_AT = String(Date.now())
process.env.QUORUM_PROGRAMS ||= join(home, '.data', 'programs')

try {
  const [command = 'help', ...given] = process.argv.slice(2)
  adviseWslOnFailure(command)
  const call = callFor(home, 'npx quorum')
  const help = helpFor(command, given, { call, commands: operatorCommands })
  if (help) console.log(help)
  else await run(command, resolveSettings(command, given, process.env, { home, call }))
} catch (error) {
  if (!(error instanceof SettingsError)) throw error
  exitWithError(error.message)
}

/** @type {(command: string, settled: ReturnType<typeof resolveSettings>) => Promise<void>} */
async function run(command, { args, env }) {
  requireAsciiPath(command, env, home)

  // Lists the node_modules folders in and above our package: npm may put platform-specific packages in either.
  const moduleFolders =
    createRequire(new URL('../../../../package.json', import.meta.url)).resolve.paths('quorum') ?? []
  const script = fileURLToPath(new URL('run-packed.js', import.meta.url))
  const heap = command === 'start' ? heapOptionsOf(env) : []
  const childEnv = command === 'start' ? withAllocatorSettings(env) : env
  supervise(await ensureNode(), ['--disable-warning=ExperimentalWarning', ...heap, script, command, ...args], {
    cwd: home,
    stdio: 'inherit',
    // The site runs from a copy of our package in another folder, so it needs NODE_PATH to find the native packages.
    env: {
      ...childEnv,
      NODE_ENV: 'production',
      QUORUM_HOME: home,
      NODE_PATH: moduleFolders.filter(existsSync).join(delimiter),
    },
  })
}
