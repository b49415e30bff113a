// Installs Node and PostgreSQL from conda-forge. This file is plain JavaScript without dependencies, because it runs
// before any npm packages are installed.
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import process from 'node:process'
import { cacheFolderFor } from './cache.mjs'
import { proxySettings, withCertificateAdvice } from './download.mjs'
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
export const programs = {
  nodejs: { title: 'Node 26', since: '26.0', before: '27', file: windows ? 'node.exe' : 'bin/node' },
  postgresql: {
    title: 'PostgreSQL 18',
    since: '18.4',
    before: '19',
    file: windows ? 'Library/bin/postgres.exe' : 'bin/postgres',
  },
  // Firefox's WebDriver server is installed only for `npm run test:browsers`.
  geckodriver: { title: 'geckodriver', since: '0.37', before: '1', file: 'bin/geckodriver' },
  // An S3 server, only for the tests of copies in a bucket.
  seaweedfs: { title: 'SeaweedFS', since: '4.18', before: '5', file: 'bin/weed' },
}

/** @typedef {keyof typeof programs} Program */

/** The oldest Node that the site uses without installing its own. */
export const minimumNodeVersion = programs.nodejs.since

/** The major version of Node that is installed with the site, and that the tests run on. */
export const nodeMajor = Number.parseInt(minimumNodeVersion, 10)

/** The major version of the PostgreSQL that is installed with the site. */
export const postgresMajor = Number.parseInt(programs.postgresql.since, 10)

/** The folder into which Node and PostgreSQL are installed. The bootstrap sets QUORUM_PROGRAMS for child processes. */
export const programsFolder = () => resolve(process.env.QUORUM_PROGRAMS || join('.data', 'programs'))

/**
 * The folder in which a program is installed, or will be. After a renewal (renew.mjs) it is a link.
 * @type {(name: Program) => string}
 */
export function installFolderOf(name) {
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

  await withProgramsLock(async () => {
    if (findProgram(name)) return

    printProgress(`installing ${programs[name].title} from conda-forge`)
    await installInto(place, name)
  })

  return join(place, programs[name].file)
}

/**
 * Runs `work` while no other command installs a program. Afterwards, deletes what micromamba has downloaded.
 * @type {<T>(work: () => Promise<T>) => Promise<T>}
 */
export async function withProgramsLock(work) {
  mkdirSync(programsFolder(), { recursive: true })

  return withInstallLock(join(programsFolder(), 'install.lock'), () =>
    work().finally(() => rmSync(cacheFolder(), { recursive: true, force: true })),
  )
}

const cacheFolder = () => cacheFolderFor(programsFolder())

/**
 * Installs the newest allowed version of a program into a folder, and checks that it runs.
 * @type {(place: string, name: Program) => Promise<void>}
 */
export async function installInto(place, name) {
  const { title, file } = programs[name]

  // Removes what an interrupted installation may have left.
  rmSync(place, { recursive: true, force: true })
  await runMicromambaCreate(name, ['--quiet', '--prefix', place])

  if (spawnSync(join(place, file), [name === 'seaweedfs' ? 'version' : '--version']).status !== 0)
    throwInstallError(title, `${join(place, file)} does not run here.`)

  writeFileSync(markerFileIn(place), realpathSync(place))
}

/**
 * The version that an installation would get today.
 * @type {(name: Program) => Promise<string>}
 */
export async function newestVersionOf(name) {
  const output = await runMicromambaCreate(name, ['--dry-run', '--json', '--prefix', join(cacheFolder(), 'plan')])

  /** @type {{ name: string, version: string }[]} */
  const planned = JSON.parse(output).actions.LINK

  return planned.find((one) => one.name === name)?.version ?? ''
}

/**
 * Runs `micromamba create` for the allowed versions of a program, and returns its standard output.
 * @type {(name: Program, options: string[]) => Promise<string>}
 */
async function runMicromambaCreate(name, options) {
  const { title, since, before } = programs[name]
  const installer = await ensureMicromamba(programsFolder()).catch((error) => throwInstallError(title, error.message))

  const channel = ['--channel', 'conda-forge', '--override-channels']
  const args = ['create', '--yes', ...options, ...channel, `${name}>=${since},<${before}`]
  const env = { ...process.env, ...proxySettings(), MAMBA_ROOT_PREFIX: process.env.MAMBA_ROOT_PREFIX || cacheFolder() }
  const { code, stdout, stderr } = await runAndCaptureOutput(installer, args, env)

  if (code === 0) return stdout

  const lastLines = (stderr.trim() || stdout.trim()).split('\n').slice(-5).join('\n')
  return throwInstallError(title, withCertificateAdvice(lastLines) || describeSilentFailure(code))
}

/**
 * Windows ends a program without a message if a library is missing, and a new Windows lacks one that micromamba needs.
 * @type {(code: number) => string}
 */
function describeSilentFailure(code) {
  const failure = `micromamba ended with code ${code}.`
  if (process.platform !== 'win32') return failure

  return `${failure} It needs Microsoft's Visual C++ runtime: install https://aka.ms/vs/17/release/vc_redist.x64.exe, and try again.`
}

/** @type {(title: string, reason: string) => never} */
function throwInstallError(title, reason) {
  throw new ProgramError(`${title} could not be installed from conda-forge:\n${reason}`)
}

/** @type {(file: string, args: string[], env: NodeJS.ProcessEnv) => Promise<{ code: number, stdout: string, stderr: string }>} */
function runAndCaptureOutput(file, args, env) {
  return new Promise((done) => {
    const child = spawn(file, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })

    const output = { stdout: '', stderr: '' }
    child.stdout.setEncoding('utf8').on('data', (text) => (output.stdout += text))
    child.stderr.setEncoding('utf8').on('data', (text) => (output.stderr += text))

    child.on('error', (error) => done({ code: 1, stdout: '', stderr: error.message }))
    child.on('close', (code) => done({ code: code ?? 1, ...output }))
  })
}
