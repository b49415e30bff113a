import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { chown, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EmbeddedError } from './error.ts'
import { type LaunchConfig, setFolderOwner, spawnPostgresProgram } from './postgres-launch-config.ts'

/** PostgreSQL's own data folder. */
export function clusterFolderOf(launchConfig: LaunchConfig): string {
  return join(launchConfig.home, 'postgres')
}

/**
 * Returns the database's password, which is generated once and readable only by our account. A password is needed
 * because every account of this machine can connect to 127.0.0.1.
 */
export async function ensureDatabasePassword(dataDir: string): Promise<string> {
  const file = join(dataDir, 'postgres-password')
  if (!existsSync(file)) {
    // Written atomically, so that a process that is killed here does not leave an empty password file.
    const draft = `${file}.new`
    await writeFile(draft, randomBytes(24).toString('base64url'), { mode: 0o600 })
    await rename(draft, file)
  }
  return readFile(file, 'utf8')
}

/** Creates PostgreSQL's data files if there are none. Replaces incomplete ones left by a killed process. */
export async function ensureCluster(launchConfig: LaunchConfig, password: string): Promise<void> {
  const cluster = clusterFolderOf(launchConfig)
  setFolderOwner(launchConfig, cluster)
  if (existsSync(join(cluster, 'PG_VERSION'))) return
  const draft = `${cluster}.new`
  const passwordFile = `${cluster}.pw`
  await rm(draft, { recursive: true, force: true })
  // Create the folder only if its owner must be set. Otherwise leave that to initdb, which on Windows drops an
  // administrator's rights and may then be unable to open a folder that we created.
  if (launchConfig.files) await mkdir(draft, { mode: 0o700 })
  await rm(passwordFile, { force: true })
  await writeFile(passwordFile, password, { mode: 0o600 })
  try {
    setFolderOwner(launchConfig, draft)
    if (launchConfig.files) await chown(passwordFile, launchConfig.files.uid, launchConfig.files.gid)
    await initdb(launchConfig, draft, passwordFile)
    await rename(draft, cluster)
  } finally {
    await rm(passwordFile, { force: true })
  }
}

/**
 * The locale options for initdb. Search needs a locale that knows all alphabets, which "C" does not. Windows and older
 * macOS have no C.UTF-8, so they get other options.
 */
function localeOptions(): string[] {
  if (process.platform === 'darwin') return ['--locale=C', '--lc-ctype=en_US.UTF-8']
  // PostgreSQL 18 for Windows refuses a database whose LC_COLLATE and LC_CTYPE differ.
  if (process.platform === 'win32') return ['--locale=en-US']
  return ['--locale=C.UTF-8']
}

function initdb(launchConfig: LaunchConfig, folder: string, passwordFile: string): Promise<void> {
  const args = ['--no-sync', ...localeOptions(), '--encoding=UTF8', '--username=postgres', '--auth=scram-sha-256']
  const child = spawnPostgresProgram(
    launchConfig,
    (reach) => [launchConfig.binaries.initdb, ...args, `--pwfile=${reach(passwordFile)}`, `--pgdata=${reach(folder)}`],
    { output: ['ignore', 'pipe'] },
  )
  const { promise, resolve, reject } = Promise.withResolvers<void>()
  const fail = (reason: string) =>
    reject(new EmbeddedError(`The database could not be created in ${launchConfig.home}:\n${reason}`))
  let errors = ''
  child.stderr?.on('data', (part) => {
    errors += part
  })
  child.on('error', (error) => fail(error.message))
  child.on('close', (code, signal) =>
    code === 0 ? resolve() : fail(errors.trim() || `initdb ended with ${signal ?? `code ${code}`}.`),
  )
  return promise
}
