import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { MigrationList } from '@prisma/schema-engine-wasm/schema_engine_bg'

export const migrationsFolder: string = join(import.meta.dirname, '../../../prisma/migrations')
const schemaFolder = join(import.meta.dirname, '../../../prisma/schema')
const lockName = 'migration_lock.toml'

/** The names of our migrations, oldest first. */
export async function migrationNames(): Promise<string[]> {
  const names = existsSync(migrationsFolder) ? await readdir(migrationsFolder) : []
  return names.filter((name) => existsSync(join(migrationsFolder, name, 'migration.sql'))).sort()
}

export function readMigrationSql(name: string): Promise<string> {
  return readFile(join(migrationsFolder, name, 'migration.sql'), 'utf8')
}

/** prisma/migrations in the schema engine's format, oldest first. */
export async function readMigrations(): Promise<MigrationList> {
  const folders = await migrationNames()
  const lock = join(migrationsFolder, lockName)
  return {
    baseDir: migrationsFolder,
    lockfile: { path: lockName, content: existsSync(lock) ? await readFile(lock, 'utf8') : null },
    shadowDbInitScript: '',
    migrationDirectories: await Promise.all(folders.map(readMigration)),
  }
}

async function readMigration(path: string): Promise<MigrationList['migrationDirectories'][number]> {
  const value = await readMigrationSql(path)
  return { path, migrationFile: { path: 'migration.sql', content: { tag: 'ok', value } } }
}

/** prisma/schema as [name, content] pairs. */
export async function readSchema(): Promise<[string, string][]> {
  const names = (await readdir(schemaFolder)).filter((name) => name.endsWith('.prisma')).sort()
  return Promise.all(
    names.map(async (name) => [name, await readFile(join(schemaFolder, name), 'utf8')] as [string, string]),
  )
}
