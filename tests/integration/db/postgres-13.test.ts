import { Client } from 'pg'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { restoreBackup, verifyBackup } from '#lib/db/backup/restore'
import { applyMigrations, migrate } from '#lib/db/migrate/migrate'
import { emptyDatabase } from '#tests/integration/support/other-database'
import { rowsOf } from '#tests/support/database/rows'

// The tests' own server is newer, so here it only says that it is 13.

const backupOf = (release: string) => `tests/fixtures/releases/${release}.backup.gz`
const refusal = /from Quorum 0.3.0 or earlier.*needs PostgreSQL 14 or newer. This server has 13. Nothing was changed/

beforeEach(() => {
  const { query } = Client.prototype

  vi.spyOn(Client.prototype, 'query').mockImplementation(function (this: Client, text, ...rest) {
    const sent = typeof text === 'string' ? text.replace("current_setting('server_version')", "'13.23'") : text

    return Reflect.apply(query, this, [sent, ...rest])
  })
})

afterEach(() => vi.restoreAllMocks())

it('refuses the backup of 0.3.0 before it creates a table, and then takes that of 0.4.0', async () => {
  const url = await emptyDatabase()

  await expect(restoreBackup(url, backupOf('0.3.0'))).rejects.toThrow(refusal)
  expect(await rowsOf(url, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'")).toEqual([])

  expect((await restoreBackup(url, backupOf('0.4.0'))).rows).toBeGreaterThan(0)
})

it('refuses to upgrade a site of 0.3.0 before it applies a migration', async () => {
  const url = await emptyDatabase()
  const { migrations } = (await verifyBackup(backupOf('0.3.0'))).head
  await applyMigrations(url, migrations)

  await expect(migrate(url)).rejects.toThrow(refusal)
  expect(await rowsOf(url, 'SELECT id FROM _prisma_migrations')).toHaveLength(migrations.length)
})
