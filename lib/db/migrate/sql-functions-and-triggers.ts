import { glob, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Client } from 'pg'
import { newClient } from '#lib/db/connection'
import { DatabaseError } from '#lib/db/errors'

export type Script = readonly [name: string, sql: string]

/** The files of prisma/sql in alphabetical order: the database's functions and triggers. */
export async function readSqlDefinitions(): Promise<Script[]> {
  const root = join(import.meta.dirname, '../../..')
  const names = (await Array.fromAsync(glob('prisma/sql/*.sql', { cwd: root }))).sort()
  return Promise.all(names.map(async (name) => [name, await readFile(join(root, name), 'utf8')] as const))
}

/**
 * Lists our SQL functions, then our triggers, in the order of creation. `identity` is the part that CREATE OR REPLACE
 * cannot change: for a trigger the whole definition, because PostgreSQL 13 cannot replace triggers.
 */
const catalogQuery = `
  SELECT 1 AS step, p.oid, pg_get_functiondef(p.oid) AS "create", 'DROP FUNCTION ' || p.oid::regprocedure AS "drop",
         concat_ws(' ', proname, pg_get_function_arguments(p.oid), pg_get_function_result(p.oid)) AS "identity"
    FROM pg_proc p WHERE pronamespace = 'public'::regnamespace
     AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = p.tableoid AND objid = p.oid AND deptype = 'e')
  UNION ALL
  SELECT 2, t.oid, pg_get_triggerdef(t.oid), format('DROP TRIGGER %I ON %s', tgname, tgrelid::regclass), pg_get_triggerdef(t.oid)
    FROM pg_trigger t JOIN pg_class c ON c.oid = tgrelid WHERE relnamespace = 'public'::regnamespace AND NOT tgisinternal
  ORDER BY 1, 2`

type Definition = { create: string; drop: string; identity: string }

/**
 * Builds the migration that applies `tableChanges` and leaves a database with exactly the functions and triggers in
 * `files`. Empty if there is nothing to do. PostgreSQL parses both versions, so layout and comments only count inside a
 * function's body.
 * @param scratchUrl - a migrated, disposable database: `tableChanges` may commit its changes there
 * @throws DatabaseError that names the file that PostgreSQL rejects
 */
export async function buildMigration(scratchUrl: string, files: readonly Script[], tableChanges = ''): Promise<string> {
  const client = newClient(scratchUrl, 'quorum-migrate')
  await client.connect()
  try {
    await client.query('BEGIN')
    const before = (await listSqlFunctionsAndTriggers(client)).reverse()
    for (const { drop } of before) await client.query(`${drop} CASCADE`)
    for (const script of [['prisma/schema', tableChanges] as const, ...files]) await runSqlScript(client, script)
    const after = await listSqlFunctionsAndTriggers(client)
    const removed = before.filter(({ identity }) => !after.some((other) => other.identity === identity))
    const written = after.filter(({ create }) => !before.some((other) => other.create === create))
    return [
      ...removed.map(({ drop }) => `${drop};`),
      tableChanges.trim(),
      ...written.map(({ create }) => `${create.trim()};`),
    ]
      .filter(Boolean)
      .map((statement) => `${statement}\n`)
      .join('\n')
  } finally {
    await client.end()
  }
}

/**
 * Lists the database's functions and triggers, for comparison as text. PostgreSQL may print a trigger's condition
 * differently once the trigger is recreated from its printed definition, so every trigger is recreated first.
 */
async function listSqlFunctionsAndTriggers(client: Client): Promise<Definition[]> {
  const { rows } = await client.query<Definition>(catalogQuery)
  for (const { drop, create } of rows) if (drop.startsWith('DROP TRIGGER')) await client.query(`${drop}; ${create}`)
  return (await client.query<Definition>(catalogQuery)).rows
}

async function runSqlScript(client: Client, [name, sql]: Script): Promise<void> {
  await client.query(sql).catch((cause: Error) => {
    throw new DatabaseError(`PostgreSQL rejects ${name}: ${cause.message}`, { cause })
  })
}
