import { globSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { restoreBackup, verifyBackup } from '#lib/db/backup/restore'
import { newClient } from '#lib/db/connection'
import { appliedMigrations, checkMigratable, migrate, withMigrationLock } from '#lib/db/migrate/migrate'
import { previousRelease } from '#lib/db/migrate/previous-release'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { emptyDatabase } from '#tests/integration/support/other-database'
import { rowsOf } from '#tests/support/database/rows'

// Only the previous release may share a database with this version.

const all = await migrationNames()
const ofPreviousRelease = all.slice(0, all.indexOf(previousRelease.lastMigration) + 1)
const ofOlderRelease = ofPreviousRelease.slice(0, -1)

const migrationsIn = (url: string) => withMigrationLock(url, appliedMigrations)

/** A stand-in for a server or a worker. */
async function connectAs(url: string, name: string) {
  const client = newClient(url, name)
  await client.connect()
  onTestFinished(() => client.end())
  return { becomes: (other: string) => client.query(`SET application_name = '${other}'`) }
}

it('is the last release whose backup we keep', async () => {
  const backups = globSync('tests/fixtures/releases/*.backup.gz')
  const last = backups.sort((one, other) => one.localeCompare(other, 'en', { numeric: true })).at(-1) ?? ''

  expect(last).toContain(`/${previousRelease.number}.`)
  expect((await verifyBackup(last)).head.migrations.at(-1)).toBe(previousRelease.lastMigration)
})

it('changes nothing while an older release runs, and migrates once that has stopped', async () => {
  const url = await aDatabaseWith(ofOlderRelease)
  const connection = await connectAs(url, 'quorum-listen')
  const refusal = /older than .*Stop the site.*systemctl restart quorum/s
  const backUp = () => Promise.reject(new Error('The upgrade has begun.'))

  for (const name of ['quorum-listen', 'quorum-worker', 'quorum-limits']) {
    await connection.becomes(name)
    await expect(checkMigratable(url), name).rejects.toThrow(refusal)
    await expect(migrate(url, backUp), name).rejects.toThrow(refusal)
  }
  expect(await migrationsIn(url)).toEqual(ofOlderRelease)

  // A pooler keeps the connections of a site that has stopped.
  await connection.becomes('quorum')
  await connectAs(await emptyDatabase(), 'quorum-listen')
  await Promise.all([migrate(url), migrate(url)])
  expect(await migrationsIn(url)).toEqual(all)
})

it('migrates while the previous release runs', async () => {
  const url = await aDatabaseWith(ofPreviousRelease)
  await connectAs(url, 'quorum-listen')

  await migrate(url)

  expect(await migrationsIn(url)).toEqual(all)
})

it('restores nothing while a worker runs', async () => {
  const url = await emptyDatabase()
  await connectAs(url, 'quorum-worker')

  await expect(restoreBackup(url, 'tests/fixtures/releases/0.2.0.backup.gz')).rejects.toThrow('Stop the site')

  expect(await migrationsIn(url)).toEqual([])
})

it('runs on the schema of the next release, but not of the one after that', async () => {
  const url = await aDatabaseWith(all)
  const needs = (migration = '') => rowsOf(url, `COMMENT ON TABLE _prisma_migrations IS '${migration}'`)
  expect(await rowsOf(url, `SELECT obj_description('_prisma_migrations'::regclass) AS needs`)).toEqual([
    { needs: previousRelease.lastMigration },
  ])

  await needs(all.at(-1))
  expect(await migrate(url)).toEqual([])

  await needs('99990101000000_of_the_next_release')
  await expect(checkMigratable(url)).rejects.toThrow(/too old for this database.*restore/s)
  await expect(migrate(url)).rejects.toThrow('too old for this database')
})
