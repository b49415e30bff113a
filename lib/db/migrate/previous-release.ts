import type { Client } from 'pg'
import { listenerName } from '#lib/db/connection'
import { DatabaseError } from '#lib/db/errors'

/**
 * The one release that may serve beside this version during an upgrade, or be gone back to. An older one may use
 * columns that this version's migrations drop. “After a release” in docs/releases.md raises it.
 */
export const previousRelease = {
  number: '0.16.0',
  commit: '792f9e949',
  lastMigration: '20270109142410_lanes_of_jobs',
} as const

/**
 * How servers and workers name the connections that bypass any pooler. A pooler's own stay open after a site stops.
 * All releases have used these names, so don't change them.
 */
const connectionsOfRunningSite = [listenerName, 'quorum-worker', 'quorum-limits']

export async function isUsedBySite(client: Client): Promise<boolean> {
  const { rowCount } = await client.query(
    'SELECT FROM pg_catalog.pg_stat_activity WHERE datname = current_database() AND application_name = ANY ($1)',
    [connectionsOfRunningSite],
  )
  return Boolean(rowCount)
}

/** This version's servers and workers connect only after they have migrated, so they never count as an older release. */
export async function assertNoOlderReleaseRuns(client: Client, applied: string[]): Promise<void> {
  if (applied.includes(previousRelease.lastMigration) || !(await isUsedBySite(client))) return

  throw new DatabaseError(
    `A release older than ${previousRelease.number} is using the database, and can’t run beside this version. It keeps running, and its data is unchanged.\n` +
      'Stop the site on every server, and any separate worker. Then start this version. With systemd and one server: sudo systemctl restart quorum',
  )
}

/** Leaves word for a release that someone goes back to. A comment needs no table, and stays out of backups. */
export async function recordRequiredMigration(client: Client): Promise<void> {
  await client.query(`COMMENT ON TABLE public._prisma_migrations IS '${previousRelease.lastMigration}'`)
}

/** Throws if the release that migrated this database was more than one ahead of this version. */
export async function assertHasRequiredMigration(client: Client, known: string[]): Promise<void> {
  const { rows } = await client.query<{ required: string | null }>(
    `SELECT obj_description(to_regclass('public._prisma_migrations'), 'pg_class') AS required`,
  )
  const required = rows[0]?.required
  if (!required || known.includes(required)) return

  throw new DatabaseError(
    'This version is too old for this database: you can go back by only one release. The data is unchanged.\n' +
      'Use a newer release, or restore a backup that this one made. See “Going back to an older release” in docs/backups.md.',
  )
}
