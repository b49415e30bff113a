import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { appendFile, cp, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { withLock } from '#lib/db/embedded/lock-file'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { migrate } from '#lib/db/migrate/migrate'
import { compileCacheEnv } from '#tests/support/sites/start-program'

// Test sites copy a data folder that `npm run seed` has filled, which saves initdb, the migrations and the seeding.
// Each site still schedules the sample's upcoming events, and stores what depends on its address, when it starts.

/** A folder to copy. `fill` makes it again whenever `key` or the code has changed. */
type Original = { name: string; key: string; fill(folder: string): Promise<void> }

const originals = resolve('.data', 'e2e', 'seeded')

/** A site makes the other files itself, so it has its own id, secret and database port. */
const copiedFiles = ['postgres', 'postgres-password']

const minute = 60_000

/** Fills a new data folder with the sample community as of now. */
export function copySample(folder: string): Promise<void> {
  const key = periodOf(new Date(), process.env.FAKETIME)
  return copyOriginal({ name: 'now', key, fill: seed }, folder)
}

/** Fills a new data folder with a database that is migrated, but empty. */
export function copyMigrated(folder: string): Promise<void> {
  return copyOriginal({ name: 'migrated', key: process.env.FAKETIME ?? '', fill: migrateIn }, folder)
}

/**
 * Names the half hour in which a seeded folder may be copied. The sample's past events depend on the day, and its newest
 * subscribers must be less than an hour old. Each run with `--date` sets the clock back, so its `offset` counts too.
 */
export function periodOf(now: Date, offset = '+0'): string {
  return `${Math.floor(+now / (30 * minute))} ${offset}`
}

async function copyOriginal(original: Original, to: string): Promise<void> {
  const from = join(originals, original.name)
  const copy = async () => {
    await ensureFilled(from, original)
    for (const file of copiedFiles) await cp(join(from, file), join(to, file), { recursive: true })
  }

  await mkdir(originals, { recursive: true })
  // The lock covers the copying too, because another process may replace the original.
  await withLock(`${from}.lock`, copy, 10 * minute)

  // Root's copy keeps the owner of files, but not of folders. The database's start gives all to the account that it runs as.
  if (process.getuid?.() === 0) await promisify(execFile)('chown', ['-R', '0:0', join(to, 'postgres')])
}

async function ensureFilled(folder: string, { key, fill }: Original): Promise<void> {
  // The name of the build's folder is a hash of the site's sources, which don't include this file.
  const stamp = [currentBuildFolder(), key, await readFile(import.meta.filename, 'utf8')].join('\n')
  const stampFile = join(folder, 'stamp')
  if (existsSync(stampFile) && (await readFile(stampFile, 'utf8')) === stamp) return

  await rm(stampFile, { force: true })
  await rm(folder, { recursive: true, force: true })

  // A killed run may have left its database running, so each attempt has a new folder.
  const draft = `${folder}-${randomUUID()}`
  await fill(draft)
  // Only a crash of the whole machine would show the difference.
  await appendFile(join(draft, 'postgres', 'postgresql.auto.conf'), 'fsync = off\n')
  await rename(draft, folder)
  await writeFile(stampFile, stamp)
}

async function migrateIn(folder: string): Promise<void> {
  const database = await startEmbeddedPostgres(folder, { durable: false })
  await migrate(database.url).finally(database.stop)
}

async function seed(folder: string): Promise<void> {
  await copyMigrated(folder)
  const env = { ...process.env, ...compileCacheEnv(), QUORUM_DATA: folder }
  await promisify(execFile)(process.execPath, ['lib/cli/seed.ts'], { env })

  // The command waits only briefly for its database to stop, and a running one can't be copied.
  const database = await startEmbeddedPostgres(folder)
  await database.stop()
}
