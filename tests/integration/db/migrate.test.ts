import { expect, it, vi } from 'vitest'
import { db } from '#lib/db/client'
import { applyMigrations, migrate } from '#lib/db/migrate/migrate'
import { migrationNames, readMigrations } from '#lib/db/migrate/read-migration-files'
import { emptyDatabase } from '#tests/integration/support/other-database'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

type Record = { migration_name: string; finished_at: Date; applied_steps_count: number }

const records = () => db().$queryRaw<Record[]>`SELECT migration_name, finished_at FROM _prisma_migrations ORDER BY 1`

it('is idempotent, also when run twice at once', async () => {
  const before = await records()
  const applied = await Promise.all([migrate(databaseUrl), migrate(databaseUrl)])
  expect(applied).toEqual([[], []])
  expect(await records()).toEqual(before)
  expect(before.length).toBeGreaterThan(0)
})

it('creates the job queue', async () => {
  await db().$executeRaw`SELECT graphile_worker.add_job('nothing', '{}'::json)`
  expect(await db().$queryRaw`SELECT count(*)::int AS jobs FROM graphile_worker.jobs`).toEqual([{ jobs: 1 }])
})

it('starts each test without jobs of the previous one', async () => {
  expect(await db().$queryRaw`SELECT count(*)::int AS jobs FROM graphile_worker.jobs`).toEqual([{ jobs: 0 }])
})

it('keeps a history that Prisma accepts, also after our modules were loaded again', async () => {
  const migrationsList = await readMigrations()
  for (let load = 0; load < 2; load++) {
    vi.resetModules()
    const { emptySchemaFilter: everything, withSchemaEngine } = await import('#lib/db/migrate/schema-engine')
    const diagnosis = await withSchemaEngine(databaseUrl, (engine) =>
      engine.diagnoseMigrationHistory({ migrationsList, optInToShadowDatabase: false, filters: everything }),
    )
    expect(diagnosis).toMatchObject({ hasMigrationsTable: true, failedMigrationNames: [], editedMigrationNames: [] })
    expect(diagnosis.history).toBeFalsy()
  }
})

it('prints the error of a failed migration, and goes on once the cause is gone', async () => {
  const url = await emptyDatabase()
  const failing = '20261121102244_audit_log'
  await applyMigrations(url, (await migrationNames()).slice(0, 1))
  await rowsOf(url, 'CREATE TABLE "AuditEntry" ()')
  await expect(applyMigrations(url)).rejects.toThrow(
    `${failing} failed and was rolled back. PostgreSQL says:\n  relation "AuditEntry" already exists`,
  )
  await rowsOf(url, 'DROP TABLE "AuditEntry"')
  // What a failure left behind in earlier releases.
  await rowsOf(url, `INSERT INTO _prisma_migrations (id, checksum, migration_name) VALUES ('old', '', $1)`, [failing])
  expect((await migrate(url))[0]).toBe(failing)
  expect(await rowsOf(url, 'SELECT FROM _prisma_migrations WHERE finished_at IS NULL')).toEqual([])
})

it('rolls back a migration that could not be recorded', async () => {
  const url = await emptyDatabase()
  await applyMigrations(url, [])
  await rowsOf(url, 'ALTER TABLE _prisma_migrations ADD CONSTRAINT never CHECK (finished_at IS NULL)')
  await expect(applyMigrations(url)).rejects.toThrow('violates check constraint "never"')
  expect(await rowsOf(url, `SELECT to_regclass('"Person"') AS made`)).toEqual([{ made: null }])
})
