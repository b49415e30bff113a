import type { Client } from 'pg'
import { newClient } from '#lib/db/connection'
import { newId } from '#lib/ids'

// A live site's restore in the audit log. Uses plain SQL, as `backup` may have no Prisma client.

/** Also queues the job that emails the organizers. This must work on every release's schema, since migrations come later. */
export async function recordRestore(client: Client, madeAt: string): Promise<void> {
  await client.query(
    `INSERT INTO public."AuditEntry" ("id", "at", "act", "subject", "detail") VALUES ($1, now(), 'backup-restored', 'site', $2)`,
    [newId(), { by: 'command-line', madeAt }],
  )
  await client.query(`SELECT graphile_worker.add_job('tell-of-restore', job_key := 'tell-of-restore')`)
}

/** For a copy in local mode, or from there. The job only marks the restore as pending. This too runs before migrations. */
export async function markSilentRestore(client: Client): Promise<void> {
  await client.query(
    `SELECT graphile_worker.add_job('tell-of-restore', '{"isSilent": true}'::json, job_key := 'silent-restore')`,
  )
}

/** What a restore held. `id` is the message's or the event's. `waiting` counts its held emails, if it had begun. */
export type HeldItem = { kind: 'message' | 'invitation'; id: string; waiting: number }

/** The id of the last restore's entry, the time of its backup, and what it held. */
export type LastRestore = { id: string; madeAt: Date; held: HeldItem[] }

export const lastRestoreSql = `
  SELECT "id", ("detail"->>'madeAt')::timestamptz AS "madeAt", coalesce("detail"->'held', '[]') AS "held"
    FROM public."AuditEntry" WHERE "act" = 'backup-restored' ORDER BY "at" DESC LIMIT 1`

export async function readRestoredBackupTime(databaseUrl: string): Promise<number | undefined> {
  const client = newClient(databaseUrl, 'quorum-backup')
  await client.connect()
  try {
    const { rows } = await client.query<LastRestore>(lastRestoreSql)
    return rows[0]?.madeAt.getTime()
  } finally {
    await client.end()
  }
}
