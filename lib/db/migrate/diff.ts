import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { applyMigrations } from './migrate.ts'
import { migrationsFolder, readMigrations, readSchema } from './read-migration-files.ts'
import { emptySchemaFilter, withSchemaEngine } from './schema-engine.ts'
import { buildMigration, readSqlDefinitions } from './sql-functions-and-triggers.ts'

/**
 * The SQL that a new migration needs so that the database matches prisma/schema and prisma/sql; null if nothing
 * differs. `scratchUrl` must be an empty database.
 */
export async function diffSchema(scratchUrl: string): Promise<string | null> {
  await applyMigrations(scratchUrl)
  const files = (await readSchema()).map(([path, content]) => ({ path, content }))
  const { exitCode, stdout } = await withSchemaEngine(scratchUrl, (engine) =>
    engine.diff({
      from: { tag: 'schemaDatasource', files, configDir: '.' },
      to: { tag: 'schemaDatamodel', files },
      script: true,
      exitCode: true,
      filters: { ...emptySchemaFilter, externalTables: ['public._prisma_migrations'] },
    }),
  )
  return (await buildMigration(scratchUrl, await readSqlDefinitions(), exitCode === 0 ? '' : (stdout ?? ''))) || null
}

/** Writes a new migration, dated after the last one. Returns its folder's name. */
export async function writeMigration(name: string, sql: string, now: Date): Promise<string> {
  const stamp = now.toISOString().replace(/\D/g, '').slice(0, 14)
  const folder = `${stamp}_${name}`
  const last = (await readMigrations()).migrationDirectories.at(-1)?.path ?? ''
  if (folder <= last) throw new Error(`${last} is dated in the future; set this machine's clock.`)
  await mkdir(join(migrationsFolder, folder), { recursive: true })
  await writeFile(join(migrationsFolder, folder, 'migration.sql'), sql)
  await writeFile(join(migrationsFolder, 'migration_lock.toml'), 'provider = "postgresql"\n')
  return folder
}
