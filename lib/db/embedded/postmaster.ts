import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, openSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs'
import { realpath } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { Client } from 'pg'
import { isProcessAlive } from '../../programs/processes.mjs'
import { EmbeddedError } from './error.ts'
import { clusterFolderOf } from './init-postgres-cluster.ts'
import { choosePort, isPortFree } from './port.ts'
import { type LaunchConfig, spawnPostgresProgram } from './postgres-launch-config.ts'
import { findPostmastersByDataFolder, postgresArgNamingDataFolder, processesWorkingInFolder } from './processes.ts'

export type Postmaster = { pid: number; port: number }

const LOG_LIMIT = 5_000_000
const POLL_MS = 20
/** How long to wait for a dead postmaster (PostgreSQL's main process) to be reaped and for its children to exit. */
const LEFTOVER_MS = 5_000
/** How long the server may take to start, including crash recovery. */
const READY_MS = 60_000
/** How long a running database may take to accept a connection. Must be shorter than `withLock`'s timeout. */
const BUSY_MS = 30_000
const STOP_MS = 8_000

/**
 * Finds the running postmaster (PostgreSQL's main process) of this folder by postmaster.pid. Deletes a stale file.
 * @param knownPid - the postmaster that this process has started or joined
 */
export async function findPostmaster(
  launchConfig: LaunchConfig,
  password: string,
  knownPid?: number,
): Promise<Postmaster | undefined> {
  const cluster = await realpath(clusterFolderOf(launchConfig))
  const file = join(cluster, 'postmaster.pid')
  const [pid, , , port = 0] = readLines(file).map(Number)
  if (!pid || !isProcessAlive(pid)) return undefined
  // It needn't answer, so that one that hangs or refuses us can still be stopped.
  if (pid === knownPid && !(await isPortFree(port))) return { pid, port }

  const processIds = processesWorkingInFolder(cluster)
  // In a container even root may not see a process's working directory, so also look for our folder in its arguments.
  const isOurs = processIds
    ? processIds.includes(pid) || findPostmastersByDataFolder(clusterFolderOf(launchConfig)).includes(pid)
    : await isOursByItsPort({ pid, port }, file, password)
  if (isOurs) return port ? { pid, port } : undefined

  await waitUntil(() => !processesWorkingInFolder(cluster)?.length, LEFTOVER_MS)
  rmSync(file, { force: true })
  return undefined
}

/**
 * Without /proc, the port shows whether postmaster.pid is stale: a postmaster holds it from just after its start to its
 * exit, even while it is frozen. The file's start time would not, because clocks get set. Throws if it stays unknown,
 * since a signal might end another program, and a second server would damage the data.
 */
async function isOursByItsPort({ pid, port }: Postmaster, file: string, password: string): Promise<boolean> {
  for (const began = performance.now(); performance.now() - began < BUSY_MS; await wait(100)) {
    const folder = await readServerSetting(port, password, 'data_directory')
    if (folder !== null) return !isAnotherFile(join(folder, 'postmaster.pid'), file)

    if (!isProcessAlive(pid)) return false
    if (performance.now() - began > LEFTOVER_MS && (await isPortFree(port))) return false
  }

  throw new EmbeddedError(
    `The database on port ${port} does not answer. If process ${pid} is PostgreSQL, end it. If not, delete ${file}.`,
  )
}

/** A copy of a running site's folder has the original's id, port and password. A folder that was moved leaves no file. */
function isAnotherFile(path: string, ours: string): boolean {
  const [one, other] = [path, ours].map((file) => statSync(file, { bigint: true, throwIfNoEntry: false }))

  return one !== undefined && (one.dev !== other?.dev || one.ino !== other.ino)
}

/** Starts PostgreSQL and waits until it accepts connections. Ctrl-C doesn't reach it. */
export async function startPostmaster(
  launchConfig: LaunchConfig,
  dataDir: string,
  password: string,
  durable: boolean,
  maxConnections = 100,
): Promise<Postmaster> {
  const end = Date.now() + LEFTOVER_MS
  const refused = new Set<number>()
  for (;;) {
    const port = await choosePort(dataDir, refused)
    const attempt = await tryStartPostmaster(launchConfig, dataDir, port, password, durable, maxConnections)
    if (attempt.pid) return { pid: attempt.pid, port }
    if (/could not create any TCP\/IP sockets|Address already in use/.test(attempt.log)) refused.add(port)
    else if (!/postmaster\.pid|shared memory block/.test(attempt.log) || Date.now() > end) {
      throw new EmbeddedError(
        `PostgreSQL did not start: ${lastErrorInLog(attempt.log)} (all of it: ${attempt.logFile})`,
      )
    }
    await wait(100)
  }
}

/** Stops PostgreSQL by a fast shutdown, which ends sessions and writes all data to disk. Waits for its exit. */
export async function stopPostmaster(pid: number, launchConfig?: LaunchConfig): Promise<void> {
  for (const signal of ['INT', 'QUIT']) {
    if (!isProcessAlive(pid)) return
    if (launchConfig?.byPgCtl) {
      const kill = spawnPostgresProgram(launchConfig, () => [launchConfig.binaries.pgCtl, 'kill', signal, String(pid)])
      await once(kill, 'exit')
    } else process.kill(pid, `SIG${signal}`)
    if (await waitUntil(() => !isProcessAlive(pid), STOP_MS)) return
  }
}

/** Whether a running database answers within `BUSY_MS`. It may be busy, or recovering. */
export async function waitUntilPostgresAnswers({ pid, port }: Postmaster, password: string): Promise<boolean> {
  for (const end = Date.now() + BUSY_MS; isProcessAlive(pid) && Date.now() < end; await wait(100))
    if (await acceptsConnections(port, password)) return true
  return false
}

export async function acceptsConnections(port: number, password: string): Promise<boolean> {
  return (await readServerVersion(port, password)) !== null
}

/** The version of the server on this port, such as "18.4". Null if it doesn't answer. */
export async function readServerVersion(port: number, password: string): Promise<string | null> {
  const version = await readServerSetting(port, password, 'server_version')

  // Debian adds the name of its package after a space.
  return version?.split(' ')[0] ?? null
}

async function readServerSetting(
  port: number,
  password: string,
  name: 'server_version' | 'data_directory',
): Promise<string | null> {
  const client = new Client({ ...clientOptions(port), password, connectionTimeoutMillis: 2_000 })
  client.on('error', () => undefined)

  try {
    await client.connect()
    const { rows } = await client.query<Record<string, string>>(`SHOW ${name}`)

    return rows[0]?.[name] ?? null
  } catch {
    return null
  } finally {
    await client.end().catch(() => undefined)
  }
}

function clientOptions(port: number): { host: string; port: number; user: string; database: string } {
  return { host: '127.0.0.1', port, user: 'postgres', database: 'postgres' }
}

type Attempt = { pid?: number | undefined; log: string; logFile: string }

async function tryStartPostmaster(
  launchConfig: LaunchConfig,
  dataDir: string,
  port: number,
  password: string,
  durable: boolean,
  maxConnections: number,
): Promise<Attempt> {
  const logFile = join(dataDir, 'postgres.log')
  const logStart = emptyLogIfLong(logFile)
  const args = postmasterArgs(port, durable, maxConnections)
  const cluster = clusterFolderOf(launchConfig)

  const spawnPostmaster = launchConfig.byPgCtl ? spawnByPgCtl : spawnDetached
  const child = spawnPostmaster(launchConfig, args, logFile)
  child.unref()
  let ended: string | undefined
  child.once('error', (error) => {
    ended = error.message
  })
  child.once('exit', (code, signal) => {
    // pg_ctl exits once the server is up.
    if (!launchConfig.byPgCtl || code !== 0) ended ??= `it ended with ${signal ?? `code ${code}`}`
  })

  const serverPid = () => (launchConfig.byPgCtl ? Number(readLines(join(cluster, 'postmaster.pid'))[0]) : child.pid)
  const end = Date.now() + READY_MS
  while (ended === undefined && Date.now() < end) {
    if (await acceptsConnections(port, password)) return { pid: serverPid(), log: '', logFile }
    await wait(POLL_MS)
  }

  const stuck = ended === undefined && serverPid()
  if (stuck) await stopPostmaster(stuck, launchConfig)

  const logged = existsSync(logFile) ? readFileSync(logFile).subarray(logStart).toString() : ''
  return { log: logged || (ended ?? ''), logFile }
}

/** Returns the log's size in bytes afterward. */
function emptyLogIfLong(logFile: string): number {
  const size = statSync(logFile, { throwIfNoEntry: false })?.size ?? 0
  if (size <= LOG_LIMIT) return size

  truncateSync(logFile)
  return 0
}

function postmasterArgs(port: number, durable: boolean, maxConnections: number): string[] {
  const settings = ['listen_addresses=127.0.0.1', 'unix_socket_directories=', 'jit=off']
  settings.push(`max_connections=${maxConnections}`)
  settings.push('timezone=UTC', 'log_timezone=UTC')
  // Keeps error details and failed statements out of PostgreSQL's log, because they contain user input.
  settings.push('log_error_verbosity=terse', 'log_min_error_statement=panic')
  if (!durable) settings.push('fsync=off', 'synchronous_commit=off', 'full_page_writes=off')

  return ['-p', String(port), ...settings.flatMap((setting) => ['-c', setting])]
}

function spawnDetached(launchConfig: LaunchConfig, args: string[], logFile: string): ChildProcess {
  const cluster = clusterFolderOf(launchConfig)
  const command = [launchConfig.binaries.postgres, ...args, '-c', postgresArgNamingDataFolder(cluster)]

  const log = openSync(logFile, 'a', 0o600)
  const child = spawnPostgresProgram(launchConfig, (reach) => [...command, '-D', reach(cluster)], {
    output: [log, log],
    detached: true,
  })
  closeSync(log)

  return child
}

/**
 * On Windows, pg_ctl gets a hidden console of its own only if it is not detached and inherits no file. Detached, it
 * would open a window. The server creates the log, since it might be unable to write to one that an administrator made.
 */
function spawnByPgCtl(launchConfig: LaunchConfig, args: string[], logFile: string): ChildProcess {
  const cluster = clusterFolderOf(launchConfig)
  const command = [launchConfig.binaries.pgCtl, 'start', '--silent', '-o', args.join(' ')]

  return spawnPostgresProgram(launchConfig, (reach) => [...command, '-l', reach(logFile), '-D', reach(cluster)])
}

function readLines(file: string): string[] {
  try {
    return readFileSync(file, 'utf8').split('\n')
  } catch {
    return []
  }
}

function lastErrorInLog(log: string): string {
  const lines = log.trim().split('\n')
  return (lines.findLast((line) => /FATAL|ERROR|PANIC/.test(line)) ?? lines.at(-1) ?? '').replace(
    /^.*?(FATAL|ERROR|PANIC): +/,
    '',
  )
}

async function waitUntil(done: () => boolean, timeoutMs: number): Promise<boolean> {
  const end = Date.now() + timeoutMs
  while (!done()) {
    if (Date.now() > end) return false
    await wait(POLL_MS)
  }
  return true
}
