import { hash } from 'node:crypto'
import { Logger, runMigrations } from 'graphile-worker'
import type { Client } from 'pg'
import { newClient, newPool, readServerDefaultTimeZone } from '#lib/db/connection'
import { DatabaseError } from '#lib/db/errors'
import { closeTablesToPublicRoles } from './close-to-public-roles.ts'
import { assertCanMigrateFrom, assertNoTransactionPooler, assertPrivileges } from './preconditions.ts'
import { assertHasRequiredMigration, assertNoOlderReleaseRuns, recordRequiredMigration } from './previous-release.ts'
import { migrationNames, readMigrationSql } from './read-migration-files.ts'

/** If two processes start at once, this advisory lock lets one migrate while the other waits. */
const LOCK = [0x71756f, 1]

/** Databases and backups that lack this migration have their times stored in the database server's time zone. */
const utcMigration = '20261225120000_utc_times'

const silentLogger = new Logger(() => () => undefined)

/**
 * Migrates a database: our migrations, recorded in `_prisma_migrations` as by `prisma migrate deploy`, and those of the
 * job queue. Idempotent. Returns the names of the migrations applied now.
 * @param before - runs before an existing database is changed; if it throws, nothing is changed
 */
export async function migrate(
  databaseUrl: string,
  before: (pending: string[]) => Promise<void> = async () => undefined,
): Promise<string[]> {
  return withMigrationLock(databaseUrl, async (client) => {
    const { isNew, pending } = await pendingMigrations(client)
    if (!isNew && pending.length > 0) await before(pending)
    if (!isNew && pending.includes(utcMigration)) {
      // Import this module only when it is needed, because its time zone data is large.
      const { correctShiftedTimes } = await import('./shifted-times.ts')
      await correctShiftedTimes(client, await readServerDefaultTimeZone(databaseUrl))
    }
    const applied = pending.length > 0 ? await applyMigrations(databaseUrl) : []
    await explainPermissionErrors(client, () => migrateJobQueueTables(databaseUrl))
    const scripts = await Promise.all((await migrationNames()).map(readMigrationSql))
    await explainPermissionErrors(client, () => closeTablesToPublicRoles(client, scripts.join('\n')))
    return applied
  })
}

/** Checks without changing anything that `migrate` can run. If not, throws a DatabaseError that says what to do. */
export async function checkMigratable(databaseUrl: string): Promise<void> {
  const client = newClient(databaseUrl, 'quorum-migrate')
  await client.connect()
  try {
    await assertNoTransactionPooler(client, databaseUrl)
    await pendingMigrations(client)
  } finally {
    await client.end()
  }
}

/** The migrations that a database lacks. Throws a DatabaseError if this version may not apply them, or use it. */
async function pendingMigrations(client: Client): Promise<{ isNew: boolean; pending: string[] }> {
  const done = await explainPermissionErrors(client, () => appliedMigrations(client))
  const known = await migrationNames()
  const pending = known.filter((name) => !done.includes(name))

  await assertHasRequiredMigration(client, known)
  if (pending.length > 0) await assertPrivileges(client)
  await assertCanMigrateFrom(client, done)
  await assertNoOlderReleaseRuns(client, done)

  return { isNew: done.length === 0, pending }
}

async function explainPermissionErrors<T>(client: Client, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if ((error as { code?: string }).code === '42501') await assertPrivileges(client)
    throw error
  }
}

/** Runs the work while no other process migrates or restores this database. */
export async function withMigrationLock<T>(databaseUrl: string, work: (client: Client) => Promise<T>): Promise<T> {
  const client = newClient(databaseUrl, 'quorum-migrate')
  await client.connect()
  try {
    await assertNoTransactionPooler(client, databaseUrl)
    await client.query('SELECT pg_advisory_lock($1, $2)', LOCK)
    return await work(client)
  } finally {
    await client.end()
  }
}

/** The names of our migrations in a database, oldest first; empty for a new one. */
export async function appliedMigrations(client: Client): Promise<string[]> {
  const { rows: found } = await client.query(
    "SELECT 1 FROM pg_tables WHERE schemaname = 'public' AND tablename = '_prisma_migrations'",
  )
  if (found.length === 0) return []
  const { rows } = await client.query<{ name: string }>(
    'SELECT migration_name AS name FROM public._prisma_migrations WHERE finished_at IS NOT NULL AND rolled_back_at IS NULL ORDER BY 1',
  )
  return rows.map(({ name }) => name)
}

const createHistory = `CREATE TABLE IF NOT EXISTS public._prisma_migrations (
  id varchar(36) PRIMARY KEY, checksum varchar(64) NOT NULL, finished_at timestamptz, migration_name varchar(255) NOT NULL,
  logs text, rolled_back_at timestamptz, started_at timestamptz NOT NULL DEFAULT now(),
  applied_steps_count integer NOT NULL DEFAULT 0)`

/** Applies our pending migrations, but not the job queue's. Throws a DatabaseError with PostgreSQL's message. */
export async function applyMigrations(databaseUrl: string, only?: readonly string[]): Promise<string[]> {
  const client = newClient(databaseUrl, 'quorum-migrate')
  await client.connect()
  try {
    await client.query(createHistory)
    const done = await appliedMigrations(client)
    const names = (await migrationNames()).filter((name) => !done.includes(name) && (only?.includes(name) ?? true))
    for (const name of names) await applyMigration(client, name, await readMigrationSql(name))
    return names
  } finally {
    await client.end()
  }
}

/**
 * Runs and records a migration in one transaction, so that it can run again after a failure or a kill. Prisma's engine
 * doesn't do this.
 */
async function applyMigration(client: Client, name: string, script: string): Promise<void> {
  try {
    await client.query('BEGIN; SET LOCAL statement_timeout = 0')
    await client.query(script)
    // Earlier releases may have left a row for a failed attempt at this migration.
    await client.query('DELETE FROM public._prisma_migrations WHERE migration_name = $1', [name])
    await client.query(
      `INSERT INTO public._prisma_migrations (id, migration_name, checksum, finished_at, applied_steps_count)
       VALUES (gen_random_uuid(), $1, $2, clock_timestamp(), 1)`,
      [name, hash('sha256', script)],
    )
    await recordRequiredMigration(client)
    // Before the commit, so that a new table is never open, not even while a restore fills it.
    await closeTablesToPublicRoles(client, script)
    await client.query('COMMIT')
  } catch (error) {
    if (error instanceof DatabaseError) throw error

    const { message, detail, hint } = error as Error & { detail?: string; hint?: string }
    const details = [message, detail, hint].filter(Boolean).join('\n  ')
    throw new DatabaseError(
      `The migration ${name} failed and was rolled back. PostgreSQL says:\n  ${details}\nFix the cause, then start the site again.`,
      { cause: error },
    )
  }
}

export async function migrateJobQueueTables(databaseUrl: string): Promise<void> {
  const pool = newPool(databaseUrl, 'quorum-migrate', 1)
  try {
    await runMigrations({ pgPool: pool, concurrency: 1, logger: silentLogger })
  } finally {
    await pool.end()
  }
}
