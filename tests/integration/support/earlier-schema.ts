import { expect } from 'vitest'
import { applyMigrations } from '#lib/db/migrate/migrate'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { singleton } from '#lib/singleton'
import { copyOfDatabase, createDatabase } from '#tests/integration/support/other-database'

/** The names of this worker's templates, by their number of migrations. */
const templates = singleton('test-earlier-schemas', () => new Map([[0, 'template1']])).value

/** Creates a database for this test that has only these first migrations, and no job queue. Returns its URL. */
export async function aDatabaseWith(migrations: string[]): Promise<string> {
  return copyOfDatabase(await templateWith(migrations))
}

/** The name of such a database to copy. It begins as a copy of the nearest earlier one, since all migrations take seconds. */
export async function templateWith(migrations: string[]): Promise<string> {
  const count = migrations.length
  expect(migrations).toEqual((await migrationNames()).slice(0, count))

  const nearestCount = Math.max(...templates.keys().filter((known) => known <= count))
  const nearest = templates.get(nearestCount) ?? ''
  if (nearestCount === count) return nearest

  const { name, url } = await createDatabase(nearest)
  await applyMigrations(url, migrations)
  templates.set(count, name)
  return name
}
