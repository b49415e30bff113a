// Installs Node and PostgreSQL from conda-forge. This file is plain JavaScript without dependencies, because it runs
// before any npm packages are installed.
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import process from 'node:process'
import { proxySettings } from './download.mjs'
import { ensureMicromamba } from './installer.mjs'
import { withInstallLock } from './lock.mjs'
import { printProgress } from './output.mjs'

/** A program that could not be installed, with the reason for the site's operator. */
export class ProgramError extends Error {
  /** @override */
  name = 'ProgramError'
}

const windows = process.platform === 'win32'

/**
 * The programs that can be installed, with their allowed versions: at least `since`, and below `before`. When `since`
 * is raised, the new version is installed beside the old one, because the old one may still be running.
 */
const programs = {
  nodejs: { title: 'Node 24', since: '24.16', before: '25', file: windows ? 'node.exe' : 'bin/node' },
  postgresql: {
    title: 'PostgreSQL 18',
    since: '18.4',
    before: '19',
    file: windows ? 'Library/bin/postgres.exe' : 'bin/postgres',
  },
  // Firefox's WebDriver server is installed only for `npm run test:browsers`.
  geckodriver: { title: 'geckodriver', since: '0.37', before: '1', file: 'bin/geckodriver' },
}

/** @typedef {keyof typeof programs} Program */

/** The oldest Node that the site uses without installing its own. */
export const minimumNodeVersion = programs.nodejs.since

/** The major version of Node that is installed with the site, and that the tests run on. */
export const nodeMajor = Number.parseInt(minimumNodeVersion, 10)

/** The major version of the PostgreSQL that is installed with the site. */
export const postgresMajor = Number.parseInt(programs.postgresql.since, 10)

/** The folder into which Node and PostgreSQL are installed. The bootstrap sets QUORUM_PROGRAMS for child processes. */
const programsFolder = () => resolve(process.env.QUORUM_PROGRAMS || join('.data', 'programs'))

/**
 * The folder in which a program is installed, or will be.
 * @type {(name: Program) => string}
 */
function installFolderOf(name) {
  return join(programsFolder(), `${name}-${programs[name].since}`)
}

/**
 * The path of an installed program. Null if it is not installed, or if its folder has moved, because PostgreSQL's
 * binaries contain their installation path.
 * @type {(name: Program) => string | null}
 */
export function findProgram(name) {
  const place = installFolderOf(name)
  if (!existsSync(markerFileIn(place))) return null
  const installedAt = readFileSync(markerFileIn(place), 'utf8')
  return installedAt === '' || installedAt === realpathSync(place) ? join(place, programs[name].file) : null
}

/**
 * The marker file of a finished installation. It holds the folder's path, or nothing in older installations.
 * @type {(place: string) => string}
 */
const markerFileIn = (place) => join(place, 'installed')

/** @type {Map<string, Promise<string>>} */
const installing = new Map()

/**
 * Returns the path of a program, which is installed the first time.
 * @type {(name: Program) => Promise<string>}
 */
export async function ensureProgram(name) {
  const found = findProgram(name)
  if (found) return found
  const place = installFolderOf(name)
  const installation = installing.get(place) ?? installFromCondaForge(name)
  installing.set(place, installation)
  return installation
}

/** @type {(name: Program) => Promise<string>} */
async function installFromCondaForge(name) {
  const place = installFolderOf(name)
  const { title, since, before, file } = programs[name]
  mkdirSync(programsFolder(), { recursive: true })
  await withInstallLock(join(programsFolder(), 'install.lock'), async () => {
    if (findProgram(name)) return
    printProgress(`installing ${title} from conda-forge`)
    // Removes what an interrupted installation may have left.
    rmSync(place, { recursive: true, force: true })
    const installer = await ensureMicromamba(programsFolder()).catch((error) => throwInstallError(title, error.message))
    // The package cache is in the programs folder, because the system user may not be able to write anywhere else.
    const cache = join(programsFolder(), 'cache')
    const args = ['create', '--yes', '--quiet', '--prefix', place, '--channel', 'conda-forge', '--override-channels']
    const env = { ...process.env, ...proxySettings(), MAMBA_ROOT_PREFIX: process.env.MAMBA_ROOT_PREFIX || cache }
    const { code, output } = await runAndCaptureOutput(installer, [...args, `${name}>=${since},<${before}`], env)
    rmSync(cache, { recursive: true, force: true })
    if (code !== 0) throwInstallError(title, output.trim().split('\n').slice(-5).join('\n'))
    if (spawnSync(join(place, file), ['--version']).status !== 0)
      throwInstallError(title, `${join(place, file)} does not run here.`)
    writeFileSync(markerFileIn(place), realpathSync(place))
  })
  return join(place, file)
}

/** @type {(title: string, reason: string) => never} */
function throwInstallError(title, reason) {
  throw new ProgramError(`${title} could not be installed from conda-forge:\n${reason}`)
}

/** @type {(file: string, args: string[], env: NodeJS.ProcessEnv) => Promise<{ code: number, output: string }>} */
function runAndCaptureOutput(file, args, env) {
  return new Promise((done) => {
    const child = spawn(file, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
    /** @type {Buffer[]} */
    const parts = []
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => parts.push(part))
    child.on('error', (error) => done({ code: 1, output: error.message }))
    child.on('close', (code) => done({ code: code ?? 1, output: Buffer.concat(parts).toString('utf8') }))
  })
}
