import { newClient } from '#lib/db/connection'

const hour = 3_600_000

/**
 * The ms until the worker's next backup, depending on what made the last one. It is longer after `npm run backup`, so
 * that an operator's nightly timer runs first, even with its random delay and on a 25-hour day.
 */
export const backupInterval = { worker: 24 * hour, command: 26 * hour }

/** Also records when the next backup is due. Uses plain SQL, as `npm run backup` doesn't generate the Prisma client. */
export async function recordBackup(databaseUrl: string, by: 'worker' | 'command', now: Date): Promise<void> {
  const client = newClient(databaseUrl, 'quorum-backup')
  await client.connect()
  try {
    await client.query(
      `INSERT INTO public."BackupState" ("madeAt", "byWorker", "dueAt") VALUES ($1, $2, $3)
       ON CONFLICT ("id") DO UPDATE SET "madeAt" = $1, "byWorker" = $2, "dueAt" = $3, "error" = NULL`,
      [now, by === 'worker', new Date(now.getTime() + backupInterval[by])],
    )
  } finally {
    await client.end()
  }
}
