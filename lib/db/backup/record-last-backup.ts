import { hostname } from 'node:os'
import { newClient } from '#lib/db/connection'
import { hourMs } from '#lib/time/lengths'

/**
 * How long the worker waits after a backup before it makes the next, in ms, by what made the last backup. The 26 hours
 * after `npm run backup` let a nightly run of that command come first, even with a random delay or on a 25-hour day.
 */
export const backupInterval = { worker: 24 * hourMs, command: 26 * hourMs }

/** Records a backup and when the next is due. Uses plain SQL, as `npm run backup` may have no Prisma client. */
export async function recordBackup(
  databaseUrl: string,
  by: 'worker' | 'command',
  now: Date,
  file: string | null = null,
): Promise<void> {
  const client = newClient(databaseUrl, 'quorum-backup')
  await client.connect()
  try {
    await client.query(
      `INSERT INTO public."BackupState" ("madeAt", "byWorker", "dueAt", "file", "host") VALUES ($1, $2, $3, $4, $5)
       ON CONFLICT ("id") DO UPDATE SET "madeAt" = $1, "byWorker" = $2, "dueAt" = $3, "file" = $4, "host" = $5, "error" = NULL`,
      [now, by === 'worker', new Date(now.getTime() + backupInterval[by]), file, hostname()],
    )
  } finally {
    await client.end()
  }
}
