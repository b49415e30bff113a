import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { cp, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { withLock } from '#lib/db/embedded/lock-file'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { fakeTimeEnv } from '#tests/commands/testing/clock'

// Test sites copy a data folder that `npm run seed` has filled, which saves initdb, the migrations and the seeding.
// Each site still schedules the sample's upcoming events, and stores what depends on its address, when it starts.

/** A seeded folder. It is seeded again, with the variables in `clock`, whenever `key` or the code has changed. */
type Original = { name: string; key: string; clock: Record<string, string> }

const originals = resolve('.data', 'e2e', 'seeded')

/** A site makes the other files itself, so it has its own id, secret and database port. */
const copiedFiles = ['postgres', 'postgres-password']

const minute = 60_000

/** Fills a new data folder with the sample community as of now. */
export function copySample(folder: string): Promise<void> {
  return copyOriginal({ name: 'now', key: periodOf(new Date(), process.env.FAKETIME), clock: {} }, folder)
}

/** The same for a site whose clock starts at `moment`. */
export function copySampleAt(moment: Date, libfaketime: string, folder: string): Promise<void> {
  // Seeding takes a while, and no row may be dated after the site's start.
  const earlier = new Date(+moment - 10 * minute)
  const key = earlier.toISOString()
  return copyOriginal({ name: 'other-date', key, clock: fakeTimeEnv(libfaketime, earlier) }, folder)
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
    await ensureSeeded(from, original)
    // This keeps the modes. As root, the site's start gives the files to PostgreSQL's account.
    for (const file of copiedFiles) await cp(join(from, file), join(to, file), { recursive: true })
  }

  await mkdir(originals, { recursive: true })
  // The lock covers the copying too, because another process may replace the original.
  await withLock(`${from}.lock`, copy, 10 * minute)
}

async function ensureSeeded(folder: string, { key, clock }: Original): Promise<void> {
  // The name of the build's folder is a hash of the site's sources, which don't include this file.
  const stamp = [currentBuildFolder(), key, await readFile(import.meta.filename, 'utf8')].join('\n')
  const stampFile = join(folder, 'stamp')
  if (existsSync(stampFile) && (await readFile(stampFile, 'utf8')) === stamp) return

  await rm(stampFile, { force: true })
  await rm(folder, { recursive: true, force: true })

  // A killed run may have left its database running, so each seeding has a new folder.
  const draft = `${folder}-${randomUUID()}`
  await seed(draft, clock)
  await rename(draft, folder)
  await writeFile(stampFile, stamp)
}

async function seed(folder: string, clock: Record<string, string>): Promise<void> {
  const env = { ...process.env, ...clock, QUORUM_DATA: folder }
  await promisify(execFile)(process.execPath, ['lib/cli/seed.ts'], { env })

  // The command waits only briefly for its database to stop, and a running one can't be copied.
  const database = await startEmbeddedPostgres(folder)
  await database.stop()
}
