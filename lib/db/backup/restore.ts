import { pipeline } from 'node:stream/promises'
import type { Client } from 'pg'
import { from as copyFrom } from 'pg-copy-streams'
import { BackupError, DamagedBackupError, NewerBackupError } from '#lib/db/errors'
import type { SiteAccess } from '#lib/db/generated/client'
import { unlockAllJobs } from '#lib/db/job-queue-sql'
import {
  appliedMigrations,
  applyMigrations,
  migrate,
  migrateJobQueueTables,
  withMigrationLock,
} from '#lib/db/migrate/migrate'
import { assertCanMigrateFrom, assertPrivileges } from '#lib/db/migrate/preconditions'
import { isUsedBySite } from '#lib/db/migrate/previous-release'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { siteModeOf } from '#lib/env'
import { type BackupFooter, type BackupHeader, listTablesToBackUp, type TableHeader } from './backup.ts'
import { BackupLines } from './line-reader.ts'
import { markSilentRestore, recordRestore } from './record-restore.ts'

/**
 * `migrated` lists the migrations applied after the restore. `tokens` lists the backup's access tokens, which work
 * again even if they were revoked after the backup.
 */
export type RestoreResult = {
  madeAt: string
  rows: number
  migrated: string[]
  isFromLocalMode: boolean
  tokens: RestoredToken[]
  access: SiteAccess
}
type RestoredToken = { name: string; owner: string }

/**
 * Restores a backup into an empty database: its schema, all rows in one transaction, then newer migrations. The whole
 * file is checked first. Waiting jobs are restored; sessions are not. `holdAfterRestore` stops those that would email people twice.
 * @throws BackupError whose message says what to do
 */
export async function restoreBackup(databaseUrl: string, file: string): Promise<RestoreResult> {
  const { head, end } = await verifyBackup(file)
  await assertKnownVersion(head, file)

  const isFromLocalMode = await loadBackup(databaseUrl, file, head)
  const migrated = await migrate(databaseUrl)
  if (isLocal()) await withMigrationLock(databaseUrl, silenceWebhooks)

  return {
    madeAt: head.madeAt,
    rows: end.rows,
    migrated,
    isFromLocalMode,
    tokens: await withMigrationLock(databaseUrl, listRestoredAccessTokens),
    access: await withMigrationLock(databaseUrl, readRestoredAccess),
  }
}

const isLocal = () => siteModeOf(process.env) === 'local'

/** Fills an empty database with a verified backup, in the backup's own schema. Returns whether that is from local mode. */
export function loadBackup(databaseUrl: string, file: string, head: BackupHeader): Promise<boolean> {
  return withMigrationLock(databaseUrl, async (client) => {
    await assertPrivileges(client)
    await assertCanMigrateFrom(client, head.migrations)
    await assertEmptyDatabase(client, head)
    await assertSiteIsStopped(client)

    await applyMigrations(databaseUrl, head.migrations)
    await migrateJobQueueTables(databaseUrl)

    await client.query('BEGIN')
    await restoreTables(client, file, await listTablesToBackUp(client))
    const wasLocal = await wasMadeInLocalMode(client, head)
    await (isLocal() || wasLocal ? markSilentRestore(client) : recordRestore(client, head.madeAt))
    await client.query('COMMIT')
    return wasLocal
  })
}

/** @throws BackupError if a newer version of Quorum made the backup */
export async function assertKnownVersion(head: BackupHeader, file: string): Promise<void> {
  const known = await migrationNames()
  const unknown = head.migrations.filter((name) => !known.includes(name))
  if (unknown.length > 0)
    throw new NewerBackupError(
      `${file} was made by a newer version (${unknown.at(-1)}). Upgrade Quorum here to that version and try again.`,
    )
}

/** An older backup doesn't say, but only local mode has emails in the local mailbox. */
async function wasMadeInLocalMode(client: Client, { mode }: BackupHeader): Promise<boolean> {
  if (mode) return mode === 'local'

  return Boolean((await client.query('SELECT FROM public."LocalMail" LIMIT 1')).rowCount)
}

/** A copy for trying things must not post to the live site's chat. See `endWebhookSilence` for the way back. */
async function silenceWebhooks(client: Client): Promise<void> {
  await client.query('UPDATE public."Webhook" SET "silent" = true')
}

async function readRestoredAccess(client: Client): Promise<SiteAccess> {
  const { rows } = await client.query<{ access: SiteAccess }>('SELECT "access" FROM public."Site"')
  return rows[0]?.access ?? 'public'
}

/**
 * A server remembers that the empty database was public, and would show a members' site to strangers. A worker would run
 * the backup's jobs before the restore has ended.
 */
async function assertSiteIsStopped(client: Client): Promise<void> {
  if (await isUsedBySite(client))
    throw new BackupError(
      'A server or a worker is using the database. Nothing was restored. Stop the site and its workers, and try again.',
    )
}

async function listRestoredAccessTokens(client: Client): Promise<RestoredToken[]> {
  const { rows } = await client.query<RestoredToken>(
    `SELECT t."name", p."email" AS "owner" FROM "AccessToken" t JOIN "Person" p ON p."id" = t."personId" ORDER BY 2, 1`,
  )
  return rows
}

/** Reads the whole backup before anything is changed, to detect a file that is truncated or is not a Quorum backup. */
export async function verifyBackup(file: string): Promise<{ head: BackupHeader; end: BackupFooter }> {
  const lines = new BackupLines(file)
  try {
    const head = await lines.head()
    let rows = 0
    for (let next = await lines.next(); ; next = await lines.next()) {
      if (!('table' in next)) {
        if (next.rows !== rows)
          throw new DamagedBackupError(`${file} is damaged: rows are missing. Take another backup.`)
        await lines.verifyChecksum()
        return { head, end: next }
      }
      for await (const _row of lines.rows()) rows += 1
    }
  } finally {
    await lines.close()
  }
}

/** Whether a database has data, besides its list of migrations. */
export async function hasRows(databaseUrl: string): Promise<boolean> {
  return (await withMigrationLock(databaseUrl, listTablesWithRows)).length > 0
}

async function listTablesWithRows(client: Client): Promise<string[]> {
  const { rows: tables } = await client.query<{ name: string }>(
    `SELECT format('%I.%I', schemaname, tablename) AS name FROM pg_tables
      WHERE schemaname = 'public' AND tablename <> '_prisma_migrations' ORDER BY 1`,
  )
  const filled: string[] = []
  for (const { name } of tables) {
    const { rowCount } = await client.query(`SELECT 1 FROM ${name} LIMIT 1`)
    if (rowCount) filled.push(name)
  }
  return filled
}

const howToEmpty =
  'To replace its data, stop the site, move the folder `postgres` out of its data folder, and try again. With DATABASE_URL, name a new database instead.'

async function assertEmptyDatabase(client: Client, head: BackupHeader): Promise<void> {
  const newer = (await appliedMigrations(client)).filter((name) => !head.migrations.includes(name))
  const filled = await listTablesWithRows(client)
  if (filled.length === 0 && newer.length === 0) return
  throw new BackupError(
    filled.length > 0
      ? `The database is not empty (${filled.slice(0, 3).join(', ')}): a backup is restored into a new one only. ${howToEmpty}`
      : `The database has a newer schema than the backup (${newer.at(-1)}): a backup is restored into a new one only. ${howToEmpty}`,
  )
}

/** Loads all tables in one transaction. Foreign keys are dropped first; adding them back at the end checks all rows. */
async function restoreTables(client: Client, file: string, known: TableHeader[]): Promise<void> {
  await client.query("SET LOCAL search_path = ''; SET LOCAL timezone = 'UTC'; SET LOCAL datestyle = 'ISO'")
  const { rows: keys } = await client.query<{ table: string; name: string; definition: string }>(
    `SELECT conrelid::regclass::text AS "table", quote_ident(conname) AS "name", pg_get_constraintdef(oid) AS "definition"
       FROM pg_catalog.pg_constraint
      WHERE contype = 'f' AND connamespace::regnamespace::text IN ('public', 'graphile_worker')`,
  )
  for (const key of keys) await client.query(`ALTER TABLE ${key.table} DROP CONSTRAINT ${key.name}`)
  const lines = new BackupLines(file)
  try {
    await lines.head()
    let next = await lines.next()
    for (; 'table' in next; next = await lines.next()) {
      assertKnownTable(next, known, file)
      await restoreTable(client, lines, next)
    }
    for (const { name, value } of next.sequences) await setSequence(client, name, value)
  } finally {
    await lines.close()
  }
  await revokeSessionsAndAuthLinks(client, known)
  // Clear the old machine's backup status and problems. With no backup on record, the worker makes one at once.
  for (const { table } of known)
    if (['public."BackupState"', 'public."SiteProblem"'].includes(table)) await client.query(`DELETE FROM ${table}`)
  for (const key of keys) await client.query(`ALTER TABLE ${key.table} ADD CONSTRAINT ${key.name} ${key.definition}`)
  // Jobs in the backup may be locked by workers that no longer exist.
  await unlockAllJobs(client)
}

/**
 * Ends all sessions, sign-in links and email-change links: some may have been revoked since the backup was made.
 * AddressChange rows are only marked as ended, because deleting a person later looks up their former addresses there.
 */
async function revokeSessionsAndAuthLinks(client: Client, known: TableHeader[]): Promise<void> {
  await client.query('DELETE FROM public."Session"')
  for (const { table } of known)
    if (['public."SignInRequest"', 'public."AddressChange"'].includes(table))
      await client.query(`UPDATE ${table} SET "endedAt" = now() WHERE "endedAt" IS NULL`)
}

/** Rejects tables and columns that the new schema lacks, because names from the backup file are put into SQL. */
function assertKnownTable({ table, columns }: TableHeader, known: TableHeader[], file: string): void {
  const own = known.find((other) => other.table === table)
  if (own && Array.isArray(columns) && columns.every((column) => own.columns.includes(column))) return
  throw new BackupError(
    `${file} holds a table that its version of this site does not have. Nothing was restored. Take another backup.`,
  )
}

async function setSequence(client: Client, name: string, value: string): Promise<void> {
  await client.query(
    `SELECT setval(format('%I.%I', schemaname, sequencename)::regclass, $2) FROM pg_catalog.pg_sequences
      WHERE schemaname IN ('public', 'graphile_worker') AND format('%I.%I', schemaname, sequencename) = $1`,
    [name, value],
  )
}

async function restoreTable(client: Client, lines: BackupLines, { table, columns }: TableHeader): Promise<void> {
  await client.query(`ALTER TABLE ${table} DISABLE TRIGGER USER`)
  await pipeline(lines.rows(), client.query(copyFrom(`COPY ${table} (${columns.join(', ')}) FROM STDIN`)))
  await client.query(`ALTER TABLE ${table} ENABLE TRIGGER USER`)
}
