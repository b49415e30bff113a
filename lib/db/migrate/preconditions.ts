import { randomUUID } from 'node:crypto'
import type { Client } from 'pg'
import { newClient } from '#lib/db/connection'
import { explainConnectionFailure, missingPrivilegesAdvice, type RolePrivileges } from '#lib/db/connection-advice'
import { DatabaseError } from '#lib/db/errors'

/** The oldest major version that we support: the search needs `normalize()`. */
const oldestMajorVersion = 13

/** Describes a database without its password. `variable` is the setting with its URL. */
export function databaseLabel(url: string, variable: string): string {
  const { hostname, port, pathname } = new URL(url)
  return `the database of ${variable} (${hostname}:${port || 5432}${pathname})`
}

/** Checks the connection, version and time zone, or throws a DatabaseError. `variable` is the setting with the URL. */
export async function assertDatabaseUsable(url: string, variable: string): Promise<void> {
  const where = databaseLabel(url, variable).replace('the', 'The')
  let client: Client | undefined
  try {
    client = newClient(url, 'quorum-start')
    await client.connect()
    const { rows } = await client.query<{ version: string }>("SELECT current_setting('server_version') AS version")
    assertSupportedVersion(rows[0]?.version ?? '', where)
    await assertUtc(client, where)
  } catch (error) {
    if (error instanceof DatabaseError) throw error
    throw new DatabaseError(`${where} cannot be reached: ${explainConnectionFailure(error, url)}`)
  } finally {
    await client?.end().catch(() => undefined)
  }
}

/**
 * Throws unless the connection uses UTC and ISO dates, since some poolers ignore the requested settings. It tests a
 * summer date as well as a winter one, because a zone like London equals UTC in winter.
 */
async function assertUtc(client: Client, where: string): Promise<void> {
  const { rows } = await client.query<{ zone: string; style: string; role: string }>(
    `SELECT current_setting('TimeZone') AS zone, current_setting('DateStyle') AS style,
            format('%I IN DATABASE %I', session_user, current_database()) AS role
       FROM unnest(ARRAY['2030-01-15 12:00:00+00', '2030-07-15 12:00:00+00']) AS sample
      WHERE sample::timestamptz::text <> sample`,
  )
  if (!rows[0]) return
  const { zone, style, role } = rows[0]
  throw new DatabaseError(
    `${where} uses the time zone ${zone} and the date style ${style}. The site needs UTC and ISO, and a pooler ignores that. ` +
      `Stop the site, run this in the database, and restart the pooler:\n` +
      `  ALTER ROLE ${role} SET timezone = 'UTC';\n  ALTER ROLE ${role} SET datestyle = 'ISO';`,
  )
}

export function assertSupportedVersion(version: string, where: string): void {
  if (Number.parseInt(version, 10) >= oldestMajorVersion) return
  throw new DatabaseError(
    `${where} is PostgreSQL ${version}. The site needs ${oldestMajorVersion} or newer: upgrade the server.`,
  )
}

/** This migration of 0.4.0 calls `string_to_table` for stored rows, and PostgreSQL 13 lacks that function. */
const migrationThatNeeds14 = '20261226105848_search_initials_and_other_names'

/** Throws a DatabaseError if this server can't migrate data that has only these migrations. A new database has none. */
export async function assertCanMigrateFrom(client: Pick<Client, 'query'>, migrations: string[]): Promise<void> {
  if (migrations.length === 0 || migrations.includes(migrationThatNeeds14)) return

  const { rows } = await client.query<{ version: string }>("SELECT current_setting('server_version') AS version")
  const major = Number.parseInt(rows[0]?.version ?? '', 10)
  if (major >= 14) return

  throw new DatabaseError(
    `This data is from Quorum 0.3.0 or earlier, and upgrading it needs PostgreSQL 14 or newer. This server has ${major}. ` +
      'Nothing was changed. Upgrade PostgreSQL, or restore a backup on a newer one and bring a new backup from there.',
  )
}

/**
 * Throws a DatabaseError if the URL leads through a pooler that lends connections for one transaction at a time. Locks,
 * LISTEN and prepared statements need a session that lasts between transactions.
 */
export async function assertNoTransactionPooler(client: Client, url: string): Promise<void> {
  const mark = randomUUID()
  const isMarked = async (asked: Client) => {
    const { rows } = await asked.query("SELECT current_setting('quorum.session', true) AS mark")
    return rows[0]?.mark === mark
  }
  await client.query("SELECT set_config('quorum.session', $1, false)", [mark])
  const other = newClient(url, 'quorum-start')
  await other.connect()
  try {
    // A pooler lends out the most recently returned connection, so `other` would get the session marked by `client`.
    await other.query('BEGIN')
    if (!(await isMarked(other)) && (await isMarked(client))) return
    throw new DatabaseError(
      'The address of the database leads through a pooler that lends connections for one transaction at a time, such as ' +
        'PgBouncer with pool_mode=transaction. Set DIRECT_URL to an address that leads past it.',
    )
  } finally {
    await other.query('ROLLBACK').catch(() => undefined)
    await other.end()
  }
}

/** @throws DatabaseError with the SQL to run, if the role may not create or change our tables */
export async function assertPrivileges(client: Client): Promise<void> {
  const { rows } = await client.query<RolePrivileges>(
    `SELECT current_user AS role, current_database() AS database,
            has_database_privilege(current_database(), 'CREATE') AS database_create,
            coalesce(has_schema_privilege(to_regnamespace('public')::oid, 'CREATE')
                 AND has_schema_privilege(to_regnamespace('public')::oid, 'USAGE'), false) AS schema_create,
            (SELECT pg_get_userbyid(relowner) FROM pg_class
              WHERE relnamespace = to_regnamespace('public') AND relname = '_prisma_migrations'
                AND NOT pg_has_role(relowner, 'USAGE')) AS owner,
            to_regnamespace('graphile_worker') IS NOT NULL AS queue,
            CASE WHEN EXISTS (SELECT 1 FROM pg_extension WHERE extname = 'pg_trgm') THEN 'installed'
                 WHEN EXISTS (SELECT 1 FROM pg_available_extensions WHERE name = 'pg_trgm') THEN 'available'
                 ELSE 'missing' END AS trgm`,
  )
  const advice = rows[0] && missingPrivilegesAdvice(rows[0])
  if (advice) throw new DatabaseError(advice)
  await assertPgTrgmOnSearchPath(client)
}

/** Throws if the extension pg_trgm is outside the search path. Managed databases often put it in a separate schema. */
async function assertPgTrgmOnSearchPath(client: Client): Promise<void> {
  const { rows } = await client.query<{ schema: string; role: string; database: string }>(
    `SELECT quote_ident(n.nspname) AS schema, quote_ident(current_user) AS role, quote_ident(current_database()) AS database
       FROM pg_extension e JOIN pg_namespace n ON n.oid = e.extnamespace
      WHERE e.extname = 'pg_trgm' AND n.nspname <> ALL (current_schemas(true))`,
  )
  if (!rows[0]) return
  const { schema, role, database } = rows[0]
  throw new DatabaseError(
    `The role ${role} can’t find pg_trgm, which is in the schema ${schema}. Run this in ${database}, as a superuser:\n` +
      `  GRANT USAGE ON SCHEMA ${schema} TO ${role};\n` +
      `  ALTER ROLE ${role} IN DATABASE ${database} SET search_path = public, ${schema};`,
  )
}
