// The entry point of every npm script. Installs the dependencies and Node, then runs <command>.ts in lib/cli or
// tests/commands. It may run before `npm ci`, so it is plain JavaScript for Node 18 and imports no packages.
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { ensureProgram } from '../programs/install.mjs'
import { exitWithError, printProgress } from '../programs/output.mjs'
import { withAllocatorSettings } from './bootstrap/allocator-settings.mjs'
import { callFor } from './bootstrap/command-line.mjs'
import { heapOptionsOf } from './bootstrap/heap-options.mjs'
import { cloneCommands, helpFor, operandsOf } from './bootstrap/help.mjs'
import { addMissingDependencies, ensureDependencies } from './bootstrap/install.mjs'
import { ensureNode, linkNode } from './bootstrap/node.mjs'
import { canInstallWithThisNode } from './bootstrap/npm.mjs'
import { resolveSettings, SettingsError } from './bootstrap/settings.mjs'
import { supervise } from './bootstrap/supervisor.mjs'
import { adviseWslOnFailure, requireAsciiPath } from './bootstrap/windows.mjs'

/**
 * The duration of each test command on two cores, including the installation.
 * @type {Record<string, number>}
 */
const TEST_MINUTES = { test: 4, 'test-slow': 33 }
const root = fileURLToPath(new URL('../..', import.meta.url))

process.env.QUORUM_STARTED_AT = String(Date.now())
process.env.QUORUM_PROGRAMS ||= join(root, '.data', 'programs')

const [command = 'help', ...given] = process.argv.slice(2)
adviseWslOnFailure(command)
const { args, env } = resolveSettingsOrExit()
requireAsciiPath(command, env, root)

const runsAllTests = command in TEST_MINUTES && operandsOf(command, args).length === 0
if (runsAllTests && !args.some((arg) => arg.startsWith('--shard')))
  printProgress(
    `these tests take about ${TEST_MINUTES[command]} minutes on two cores, and up to twice that on a slow machine`,
  )

const installing = ensureNode()
// Install PostgreSQL while `npm ci` runs, as npm uses only one core. Errors are reported later, when the database
// opens.
if (needsPostgres() && !existsSync(join(root, 'node_modules'))) ensureProgram('postgresql').catch(() => {})
const install = command === 'prepare' ? addMissingDependencies : ensureDependencies
await install(root, canInstallWithThisNode() ? process.execPath : await installing)

const node = await installing
linkNode(root, node)
runScript(node)

/** Returns the command's arguments and environment, or exits after printing the help or all invalid settings. */
function resolveSettingsOrExit() {
  try {
    const help = helpFor(command, given, { call: 'npm run', commands: cloneCommands })
    if (help) {
      process.stdout.write(`${help}\n`)
      process.exit(0)
    }
    return resolveSettings(command, given, process.env, { home: root, call: callFor(root, 'npm run') })
  } catch (error) {
    if (error instanceof SettingsError) return exitWithError(error.message)
    throw error
  }
}

/** A whole run of tests needs the embedded PostgreSQL. A site needs it only without a DATABASE_URL. */
function needsPostgres() {
  return runsAllTests || (['start', 'dev'].includes(command) && !env.DATABASE_URL)
}

/**
 * Runs the command's script with the given Node binary, and exits when the script does.
 * @type {(node: string) => void}
 */
function runScript(node) {
  const path = join(root, 'node_modules', '.bin') + delimiter + (process.env.PATH ?? '')
  const inLib = join(root, 'lib', 'cli', `${command}.ts`)
  const script = existsSync(inLib) ? inLib : join(root, 'tests', 'commands', `${command}.ts`)
  const heap = command === 'start' ? heapOptionsOf(env) : []
  const childEnv = command === 'start' ? withAllocatorSettings(env) : env
  const nodeArgs = ['--disable-warning=ExperimentalWarning', ...heap, script, ...args]
  supervise(node, nodeArgs, { cwd: root, stdio: 'inherit', env: { ...childEnv, PATH: path } })
}
