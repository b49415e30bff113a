import type { Client } from 'pg'
import { DatabaseError } from '#lib/db/errors'

// Supabase grants every new table in the schema `public` to the roles `anon` and `authenticated`, and its Data API lets anyone
// with the project's public key act as them. Our functions run with their caller's rights, so closing the tables is enough.

type OpenTable = { role: string; table: string }

/**
 * Takes the public roles' rights on the job queue, and on the tables that these migrations create. Other tables and the default
 * privileges stay, since another program may rely on them.
 * @throws DatabaseError if one of our tables stays open
 */
export async function closeTablesToPublicRoles(client: Client, migrationSql: string): Promise<void> {
  const names = ['_prisma_migrations', ...(migrationSql.match(/(?<=^CREATE TABLE ")\w+/gm) ?? [])]
  const open = await listOpenTables(client, names)
  if (open.length === 0) return

  const distinct = (key: keyof OpenTable) => [...new Set(open.map((row) => row[key]))].join()
  await client.query(`REVOKE ALL ON ${distinct('table')} FROM PUBLIC, ${distinct('role')} CASCADE`)

  const [left] = await listOpenTables(client, names)
  if (!left) return

  throw new DatabaseError(
    `The role ${left.role} has rights on the table ${left.table}, which the site can’t take away. On Supabase, anyone with the public key can use that role.\n` +
      `Another role has granted them, or ${left.role} is a member of a role that has them. Revoke that, then start the site again.`,
  )
}

async function listOpenTables(client: Client, names: string[]): Promise<OpenTable[]> {
  const { rows } = await client.query<OpenTable>(
    `SELECT r.rolname AS "role", format('%I.%I', n.nspname, c.relname) AS "table"
       FROM pg_roles r, pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
      WHERE r.rolname IN ('anon', 'authenticated') AND c.relkind IN ('r', 'v')
        AND (n.nspname = 'graphile_worker' OR n.nspname = 'public' AND c.relname = ANY($1))
        AND (has_table_privilege(r.oid, c.oid, 'DELETE, TRUNCATE, TRIGGER')
          OR has_any_column_privilege(r.oid, c.oid, 'SELECT, INSERT, UPDATE, REFERENCES'))
      ORDER BY 1, 2`,
    [names],
  )
  return rows
}
