import { type ChildProcess, type IOType, spawn, spawnSync } from 'node:child_process'
import { closeSync, existsSync, openSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { findProgram } from '../../programs/install.mjs'
import { type Binaries, findBinaries, postgresVersionOf } from './binaries.ts'
import { copyPostgresBinaries } from './copy-binaries.ts'
import { EmbeddedError } from './error.ts'
import { canEnterFolder, findAccountForPostgres, type Owner } from './postgres-os-user.ts'

/** How to launch PostgreSQL: which programs, and as which account. PostgreSQL refuses to run as root. */
export type LaunchConfig = {
  binaries: Binaries
  /** A wrapper command, such as `unshare`, that goes before the program on the command line. */
  prefix: readonly string[]
  /** The account that must own the database files. Undefined unless we run as root. */
  files: Owner | undefined
  /** The account to run as, if not our own. */
  runAs: Owner | undefined
  /** The folder that contains PostgreSQL's data folder. */
  home: string
  /**
   * Whether pg_ctl starts and stops the server. True on Windows, where only pg_ctl can signal the server or start it
   * from an administrator's account.
   */
  byPgCtl: boolean
}

const UNSHARE = ['unshare', '--user', '--map-user=1000', '--map-group=1000']

/**
 * Chooses how to run PostgreSQL for a data folder. A normal user runs it directly. Root tries these in order:
 * 1. The system's account `postgres` or `nobody`, if it can enter the data folder and the programs' folder.
 * 2. A user namespace.
 * 3. The account from 1, with the programs copied into `copies`, and the data folder passed as a file descriptor.
 */
export async function chooseLaunchConfig(dataDir: string, copies = '/var/lib'): Promise<LaunchConfig> {
  const binaries = await findBinariesForDataFolder(dataDir)
  const home = clusterParentFolderOf(dataDir)
  const byPgCtl = process.platform === 'win32'
  const direct = { binaries, prefix: [], files: undefined, runAs: undefined, home, byPgCtl }
  if (process.getuid?.() !== 0) return direct
  if (process.platform !== 'linux') throw new EmbeddedError('PostgreSQL does not run as root. Start without sudo.')
  const account = findAccountForPostgres()
  const asAccount = { ...direct, files: account, runAs: account }
  const reachesPrograms = canEnterFolder(dirname(binaries.postgres), account)
  if (reachesPrograms && canEnterFolder(home, account)) return asAccount
  if (home === dataDir && canUseUserNamespaces(binaries))
    return { ...direct, prefix: UNSHARE, files: { uid: 0, gid: 0 } }
  return reachesPrograms ? asAccount : { ...asAccount, binaries: await copyBinariesForAllOsUsers(binaries, copies) }
}

/** The programs that can open this data folder's database, or create it. */
export async function findBinariesForDataFolder(dataDir: string): Promise<Binaries> {
  const version = join(clusterParentFolderOf(dataDir), 'postgres', 'PG_VERSION')
  return findBinaries(existsSync(version) ? Number(readFileSync(version, 'utf8')) : undefined)
}

/**
 * The folder that contains PostgreSQL's data folder, normally `dataDir`. If only root could enter `dataDir`, releases
 * up to 0.2.0 put the database elsewhere, and left its path in a file.
 */
function clusterParentFolderOf(dataDir: string): string {
  const note = join(dataDir, 'postgres-elsewhere')
  if (!existsSync(note)) return dataDir
  const home = readFileSync(note, 'utf8').trim()
  if (existsSync(home)) return home
  throw new EmbeddedError(`The database folder ${home} is missing. Bring it back, or delete ${note} to start over.`)
}

async function copyBinariesForAllOsUsers(binaries: Binaries, copies: string): Promise<Binaries> {
  const problem = `PostgreSQL does not run as root, and no other account can reach ${binaries.postgres}.`
  const advice = 'Start as a normal user, or set DATABASE_URL.'
  if (binaries.postgres !== findProgram('postgresql')) throw new EmbeddedError(`${problem} ${advice}`)
  return copyPostgresBinaries(binaries, join(copies, `quorum-postgresql-${postgresVersionOf(binaries)}`)).catch(
    (error: Error) => {
      throw new EmbeddedError(`${problem} Copying it failed: ${error.message}. ${advice}`)
    },
  )
}

function canUseUserNamespaces(binaries: Binaries): boolean {
  const [command = '', ...flags] = UNSHARE
  return spawnSync(command, [...flags, binaries.postgres, '--version']).status === 0
}

/** Changes the owner of a folder and its files. The previous start may have used another account. */
export function setFolderOwner(launchConfig: LaunchConfig, folder: string): void {
  if (!launchConfig.files || !existsSync(folder) || statSync(folder).uid === launchConfig.files.uid) return
  spawnSync('chown', ['-R', `${launchConfig.files.uid}:${launchConfig.files.gid}`, folder])
}

/**
 * Starts one of PostgreSQL's programs. `command` builds the command line, and must pass each path through `reach`. If
 * PostgreSQL's account cannot enter a path's parent folders, `reach` opens the path and returns /proc/self/fd/N
 * instead. The program inherits that file descriptor, so no folder permissions need to change.
 */
export function spawnPostgresProgram(
  launchConfig: LaunchConfig,
  command: (reach: (path: string) => string) => string[],
  { output = ['ignore', 'ignore'], detached = false }: { output?: (IOType | number)[]; detached?: boolean } = {},
): ChildProcess {
  const opened: number[] = []
  const reach = (path: string) => {
    if (!launchConfig.runAs || canEnterFolder(dirname(path), launchConfig.runAs)) return path
    opened.push(openSync(path, 'r'))
    return `/proc/self/fd/${2 + opened.length}`
  }
  try {
    const [program = '', ...args] = [...launchConfig.prefix, ...command(reach)]
    const options = { ...launchConfig.runAs, cwd: '/', env: minimalPostgresEnv(), detached, windowsHide: true }
    return spawn(program, args, { ...options, stdio: ['ignore', ...output, ...opened] })
  } finally {
    for (const descriptor of opened) closeSync(descriptor)
  }
}

/**
 * A minimal environment for PostgreSQL, because PGPORT, PGDATA, locale and others would change its behavior.
 * libfaketime's variables are kept, so that database and site share a clock. So are malloc's, which save memory here too.
 */
function minimalPostgresEnv(): NodeJS.ProcessEnv {
  const clock = Object.entries(process.env).filter(([name]) => /^(?:LD_PRELOAD|FAKETIME(?!_SHARED).*)$/.test(name))
  const allocator = Object.entries(process.env).filter(([name]) => name.startsWith('MALLOC_'))

  return {
    ...Object.fromEntries(allocator),
    ...(process.env.FAKETIME || process.env.FAKETIME_TIMESTAMP_FILE ? Object.fromEntries(clock) : {}),
    NODE_ENV: process.env.NODE_ENV ?? 'production',
    PATH: process.env.PATH,
    // On Windows, initdb and pg_ctl start the server through this shell.
    COMSPEC: process.env.COMSPEC,
    LC_ALL: 'C',
    TZ: 'UTC',
  }
}
