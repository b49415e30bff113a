import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { postgresVersionOf } from './binaries.ts'
import { EmbeddedError } from './error.ts'
import { clusterFolderOf, ensureCluster, ensureDatabasePassword } from './init-postgres-cluster.ts'
import { withLock } from './lock-file.ts'
import { chooseLaunchConfig, type LaunchConfig } from './postgres-launch-config.ts'
import {
  findPostmaster,
  type Postmaster,
  readServerVersion,
  startPostmaster,
  stopPostmaster,
  waitUntilPostgresAnswers,
} from './postmaster.ts'
import { registerProcess, unregisterProcess } from './process-markers.ts'
import { findPostmastersByDataFolder } from './processes.ts'

export type EmbeddedDatabase = {
  url: string
  port: number
  pid: number
  /** PostgreSQL's version, such as "18.4". */
  version: string
  /** Whether the database was already running: another command is using it, or a killed command left it running. */
  reused: boolean
  /** Ends this process's use of the database. If no other process uses it, stops it and waits for its exit. */
  stop(): Promise<void>
}

/**
 * Options for tests. `durable: false` turns off fsync. `copies` overrides the folder that PostgreSQL's programs may be
 * copied to when we run as root. `maxConnections` replaces the limit of 100.
 */
export type EmbeddedOptions = { durable?: boolean; copies?: string; maxConnections?: number }

/**
 * Starts the PostgreSQL in `<dataDir>/postgres`, or joins it if it is running. Creates its files the first time. It
 * listens only on 127.0.0.1, keeps running if this process is killed, and does not lose committed data. Throws an
 * EmbeddedError with a message for the site's operator.
 */
export async function startEmbeddedPostgres(dataDir: string, options: EmbeddedOptions = {}): Promise<EmbeddedDatabase> {
  const folder = resolve(dataDir)
  await mkdir(folder, { recursive: true }).catch((error) => {
    throw new EmbeddedError(`The data folder ${folder} cannot be made: ${(error as Error).message}`)
  })
  const lock = join(folder, 'postgres.lock')
  const key = randomUUID()
  try {
    return await withLock(lock, async () => {
      const launchConfig = await chooseLaunchConfig(folder, options.copies)
      const password = await ensureDatabasePassword(folder)
      assertNoOrphanedServer(launchConfig)
      await ensureCluster(launchConfig, password)
      const running = await findReusablePostmaster(launchConfig, password)
      const { pid, port } =
        running ??
        (await startPostmaster(launchConfig, folder, password, options.durable ?? true, options.maxConnections))
      await registerProcess(folder, key)
      const release = async () => {
        if (!(await unregisterProcess(folder, key))) return
        const last = await findPostmaster(launchConfig, password, pid)
        if (last) await stopPostmaster(last.pid, launchConfig)
      }
      let stopped: Promise<void> | undefined
      const stop = () => {
        stopped ??= withLock(lock, release)
        return stopped
      }
      const url = `postgresql://postgres:${password}@127.0.0.1:${port}/postgres`
      return { url, port, pid, version: postgresVersionOf(launchConfig.binaries), reused: running !== undefined, stop }
    })
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException
    if (code !== 'EACCES' && code !== 'EPERM') throw error
    throw new EmbeddedError(`${path ?? folder} belongs to another account: start as that one, or set QUORUM_DATA.`)
  }
}

/** Throws if a PostgreSQL still runs after its data folder was moved away: it would overwrite the new database. */
function assertNoOrphanedServer(launchConfig: LaunchConfig): void {
  const cluster = clusterFolderOf(launchConfig)
  const [stray] = existsSync(cluster) ? [] : findPostmastersByDataFolder(cluster)
  if (stray)
    throw new EmbeddedError(
      `A PostgreSQL whose files were moved away from ${cluster} still runs. End it first: kill -QUIT ${stray}`,
    )
}

/**
 * Finds this folder's running database. Stops it instead if it doesn't respond, or if its programs were replaced. Without
 * /proc, one that doesn't respond can't be told from another program, so this throws.
 */
async function findReusablePostmaster(launchConfig: LaunchConfig, password: string): Promise<Postmaster | undefined> {
  const found = await findPostmaster(launchConfig, password)
  if (!found) return undefined

  const isReusable =
    (await waitUntilPostgresAnswers(found, password)) && !(await isOlderThanPrograms(found, launchConfig, password))
  if (isReusable) return found

  await stopPostmaster(found.pid, launchConfig)
  return undefined
}

/** Whether an upgrade has renewed PostgreSQL since this server started. */
async function isOlderThanPrograms(
  { port }: Postmaster,
  { binaries }: LaunchConfig,
  password: string,
): Promise<boolean> {
  const running = await readServerVersion(port, password)

  return running !== null && running.localeCompare(postgresVersionOf(binaries), 'en', { numeric: true }) < 0
}
