import type { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import type { Client } from 'pg'
import { to as copyTo } from 'pg-copy-streams'
import { newClient } from '#lib/db/connection'
import { appliedMigrations } from '#lib/db/migrate/migrate'
import { type Env, siteModeOf } from '#lib/env'

// A backup is gzipped text that `zcat` can show. It has a JSON header line; for each table, a line with its name and
// columns, its rows in COPY format and `\.`; and a last line with the sequences. Without that line, it is truncated.
// We don't use pg_dump: it refuses a newer server than itself, and `DATABASE_URL` may point to any version.

/** The first line of a backup. `migrations` identifies the schema of its rows. Backups up to 0.10.0 have no `mode`. */
export type BackupHeader = { quorum: 1; madeAt: string; migrations: string[]; mode?: Env['mode'] }

/** The line before a table's rows. */
export type TableHeader = { table: string; columns: string[] }

/** The last line of a backup. `rows` is the total over all tables. */
export type BackupFooter = { sequences: { name: string; value: string }[]; tables: number; rows: number }

/** Marks the end of a table's rows. No row can look like it. */
export const endOfRows = '\\.'

/** Writes a consistent snapshot of our tables and job queue, without the site's secret key. Returns the row count. */
export async function writeBackup(databaseUrl: string, out: Writable): Promise<number> {
  const client = newClient(databaseUrl, 'quorum-backup')
  await client.connect()
  try {
    // Read all tables from one snapshot. The settings below make the output independent of the server's configuration.
    await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY')
    await client.query("SET LOCAL timezone = 'UTC'; SET LOCAL datestyle = 'ISO'; SET LOCAL extra_float_digits = 3")
    await client.query(
      "SET LOCAL intervalstyle = 'postgres'; SET LOCAL bytea_output = 'hex'; SET LOCAL search_path = ''",
    )
    await client.query('SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0')
    const sum = { tables: 0, rows: 0 }
    await pipeline(dumpDatabase(client, sum), createGzip(), out)
    return sum.rows
  } finally {
    await client.end().catch(() => undefined)
  }
}

async function* dumpDatabase(client: Client, sum: { tables: number; rows: number }): AsyncGenerator<string | Buffer> {
  const head: BackupHeader = {
    quorum: 1,
    madeAt: new Date().toISOString(),
    migrations: await appliedMigrations(client),
    mode: siteModeOf(process.env),
  }
  yield jsonLine(head)
  for (const table of await listTablesToBackUp(client)) {
    yield jsonLine(table)
    const rows = client.query(copyTo(`COPY ${table.table} (${table.columns.join(', ')}) TO STDOUT`))
    for await (const part of rows) yield part as Buffer
    yield `${endOfRows}\n`
    sum.tables += 1
    sum.rows += rows.rowCount
  }
  // Sequences are not part of the snapshot. Read them last, so that they are never lower than the ids in the rows.
  const { rows: sequences } = await client.query<{ name: string; value: string }>(
    `SELECT format('%I.%I', schemaname, sequencename) AS name, last_value::text AS value FROM pg_catalog.pg_sequences
      WHERE schemaname IN ('public', 'graphile_worker') AND last_value IS NOT NULL ORDER BY 1`,
  )
  yield jsonLine({ sequences, ...sum } satisfies BackupFooter)
}

/** Our tables and those of the job queue, without migration records and generated columns. */
export async function listTablesToBackUp(client: Client): Promise<TableHeader[]> {
  const { rows } = await client.query<TableHeader>(
    `SELECT format('%I.%I', n.nspname, c.relname) AS "table",
            array_agg(quote_ident(a.attname) ORDER BY a.attnum) AS "columns"
       FROM pg_catalog.pg_class c
       JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
       JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
      WHERE c.relkind = 'r' AND n.nspname IN ('public', 'graphile_worker')
        AND NOT (n.nspname = 'public' AND c.relname = '_prisma_migrations')
        AND NOT (n.nspname = 'graphile_worker' AND c.relname = 'migrations')
      GROUP BY 1 ORDER BY 1`,
  )
  return rows
}

const jsonLine = (value: BackupHeader | TableHeader | BackupFooter) => `${JSON.stringify(value)}\n`
