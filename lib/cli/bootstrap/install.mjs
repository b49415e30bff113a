// Installs the packages in the lockfile.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { hasGlibc } from '../../programs/installer.mjs'
import { withInstallLock } from '../../programs/lock.mjs'
import { exitWithError, printProgress } from '../../programs/output.mjs'
import { runNpmCiWithResolvedUrls } from './addresses.mjs'
import { npm } from './npm.mjs'

/** @typedef {{ os: string, cpu: string, libc: string }} System What npm chooses native packages by. */

// Skips the packages' install scripts. We need none of them, and some reject an old Node or download files.
const flags = ['--ignore-scripts', '--include=dev', '--include=optional']

/**
 * Runs `npm ci` if node_modules is missing, outdated or for another system. Falls back to `npm install` if `npm ci`
 * rejects the lockfile. Exits if both fail.
 * @type {(root: string, node: string) => Promise<void>}
 */
export function ensureDependencies(root, node) {
  const system = systemOf(node)

  return installIfNeeded(root, system, async () => {
    printProgress('installing dependencies with npm ci (half a minute, or twice that on a slow machine)')
    let run = await runNpmCiWithResolvedUrls(node, root, flags)
    if (run.code !== 0 && /EUSAGE|in sync/.test(run.output)) {
      printProgress('npm ci finds fault with the lockfile, trying npm install')
      run = await npm(node, root, ['install', '--no-save', ...flags])
    }
    exitIfFailed(run)
    writeFileSync(installStampFile(root), installStampOf(root, system))
  })
}

/**
 * Adds the packages that the user's own `npm ci` left out, as it does with an old Node. Another `npm ci` would first
 * delete node_modules, and could then fail.
 * @type {(root: string, node: string) => Promise<void>}
 */
export function addMissingDependencies(root, node) {
  return installIfNeeded(root, systemOf(node), async () => {
    printProgress('installing missing dependencies')
    exitIfFailed(await npm(node, root, ['install', '--no-save', ...flags]))
  })
}

/** @type {(node: string) => System} */
function systemOf(node) {
  const asked = node === process.execPath ? null : spawnSync(node, ['--print', 'process.arch'], { encoding: 'utf8' })

  return { os: process.platform, cpu: asked?.stdout?.trim() || process.arch, libc: hasGlibc() ? 'glibc' : 'musl' }
}

/** @type {(root: string, system: System, install: () => Promise<void>) => Promise<void>} */
async function installIfNeeded(root, system, install) {
  if (areDependenciesInstalled(root, system)) return
  mkdirSync(join(root, '.data'), { recursive: true })
  await withInstallLock(join(root, '.data', 'install.lock'), async () => {
    if (!areDependenciesInstalled(root, system)) await install()
  })
}

/** @type {(run: { code: number, output: string }) => void} */
function exitIfFailed({ code, output }) {
  if (code !== 0)
    exitWithError(`${output.trim()}\n\nThe dependencies could not be installed: npm says why, above. Then try again.`)
}

/** @type {(root: string) => string} */
function installStampFile(root) {
  return join(root, 'node_modules', '.quorum-lock')
}

/** @type {(root: string, system: System) => string} */
function installStampOf(root, system) {
  const hash = createHash('sha256').update(JSON.stringify(system))
  for (const name of ['package-lock.json', 'package.json']) hash.update(readFileSync(join(root, name)))
  return hash.digest('hex')
}

/** @type {(root: string, system: System) => boolean} */
function areDependenciesInstalled(root, system) {
  if (!existsSync(join(root, 'node_modules'))) return false

  const stamp = installStampOf(root, system)
  if (existsSync(installStampFile(root)) && readFileSync(installStampFile(root), 'utf8') === stamp) return true
  if (!hasAllPackages(root, system)) return false

  writeFileSync(installStampFile(root), stamp)
  return true
}

/**
 * Whether npm's record of node_modules lists every package that this system needs. This avoids a reinstall after a
 * manual `npm install`, or after a change to package.json that affects no package.
 * @type {(root: string, system: System) => boolean}
 */
function hasAllPackages(root, system) {
  const record = join(root, 'node_modules', '.package-lock.json')
  if (!existsSync(record)) return false
  const installed = JSON.parse(readFileSync(record, 'utf8')).packages
  const wanted = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages
  return Object.entries(wanted).every(
    ([path, entry]) => path === '' || !isNeededOn(system, entry) || installed[path]?.version === entry.version,
  )
}

/**
 * Whether a system needs a lockfile entry: it is required, or optional and built for that OS, CPU and libc.
 * @type {(system: System, entry: { optional?: boolean, os?: string[], cpu?: string[], libc?: string[] }) => boolean}
 */
function isNeededOn(system, { optional, os, cpu, libc }) {
  if (!optional) return true
  /** @type {(list: string[] | undefined, value: string) => boolean} */
  const fits = (list, value) => !list || list.includes(value)
  return Boolean(os) && fits(os, system.os) && fits(cpu, system.cpu) && fits(libc, system.libc)
}
