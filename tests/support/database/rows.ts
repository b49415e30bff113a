import { Client } from 'pg'

/** Runs one query on a separate connection, and returns its rows. */
export async function rowsOf<T>(url: string, text: string, values: unknown[] = []): Promise<T[]> {
  const client = new Client({ connectionString: url })
  await client.connect()
  try {
    return (await client.query(text, values)).rows as T[]
  } finally {
    await client.end()
  }
}

/** A table's name, and the columns of a row for it. */
export type TableRow = [table: string, row: Record<string, unknown>]

/** An INSERT statement for one row, with its values. */
export const insertion = (...row: TableRow): [text: string, values: unknown[]] => insertions([row])

/** One statement that inserts rows into any tables, with its values. */
export function insertions(rows: readonly TableRow[]): [text: string, values: unknown[]] {
  const values: unknown[] = []
  const inserts = rows.map(([table, row], at) => {
    const columns = Object.keys(row).map((name) => `"${name}"`)
    const places = Object.values(row).map((value) => `$${values.push(value)}`)
    return `row${at} AS (INSERT INTO "${table}" (${columns.join()}) VALUES (${places.join()}))`
  })
  return [`WITH ${inserts.join()} SELECT`, values]
}

/**
 * Empties all our tables and the job queue, but not the migration records. Deletes the rows under the lock that TRUNCATE
 * would take, which waits for pending writes; TRUNCATE itself takes 0.1 s, because it recreates every table's files.
 */
export const emptyTables = `DO $$ DECLARE name text; names text[] := ARRAY(
  SELECT format('%I.%I', schemaname, tablename) FROM pg_tables
  WHERE schemaname = 'public' AND tablename <> '_prisma_migrations'
     OR schemaname = 'graphile_worker' AND tablename IN ('_private_jobs', '_private_job_queues')
); BEGIN
  SET LOCAL session_replication_role = replica; -- no foreign key asks for an order
  -- Background work of the last test may lock tables in another order. Give way before PostgreSQL ends it as a deadlock.
  SET LOCAL lock_timeout = '300ms';
  LOOP BEGIN
    EXECUTE 'LOCK TABLE ' || array_to_string(names, ', '); EXIT;
  EXCEPTION WHEN deadlock_detected OR lock_not_available THEN
    IF clock_timestamp() > statement_timestamp() + interval '45 seconds' THEN
      RAISE 'The tables stay locked by: %', (
        SELECT string_agg(concat_ws(', ', application_name, state, wait_event, left(query, 300)), '; ')
        FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() AND state <> 'idle');
    END IF;
  END; END LOOP;
  FOREACH name IN ARRAY names LOOP EXECUTE 'DELETE FROM ' || name; END LOOP;
END $$`
