import { backupFolderOf } from '#lib/db/backup/process-backup-saver'
import { backupInterval, recordBackup } from '#lib/db/backup/record-last-backup'
import { saveDailyBackup } from '#lib/db/backup/save-and-rotate'
import { measureDiskSpace } from '#lib/db/disk-space'
import { env } from '#lib/env'
import { log } from '#lib/log'
import { lowDiskThreshold } from './rules.ts'
import { acquireBackupLease, releaseBackupLease } from './store.ts'

const minute = 60_000
/** How long a worker's claim on the backup lasts. If the worker was killed, another takes over after this time. */
const claimMs = 60 * minute
const retryMs = 5 * minute

/**
 * Makes the daily backup if it is due and the data folder is persistent. A failure is recorded for the health checks
 * and retried.
 * @param signal - aborts the backup without recording a failure, so that the next worker makes it
 */
export async function backUpIfDue(now: Date, signal: AbortSignal): Promise<void> {
  const { data, backups, directUrl } = env()
  if (backups === 'off' || !data?.lasts) return
  const after = (ms: number) => new Date(now.getTime() + ms)
  const until = after(claimMs)
  if (!(await acquireBackupLease(now, until, after(backupInterval.command + claimMs)))) return
  try {
    const folder = backupFolderOf(data.folder)
    const disk = (await measureDiskSpace(folder)) ?? (await measureDiskSpace(data.folder))
    // The free space that a backup must leave. It is half of the low-disk warning's threshold, so backups continue for
    // a while after that warning.
    const spare = lowDiskThreshold(disk?.total ?? 0) / 2
    const { file, bytes } = await saveDailyBackup(folder, directUrl, { spare, signal })
    log().info({ file, bytes }, 'made the daily backup')
  } catch (error) {
    if (signal.aborted) return releaseBackupLease(until, { dueAt: now })
    log().error({ err: error }, 'the daily backup failed')
    return releaseBackupLease(until, { dueAt: after(retryMs), error: (error as Error).message })
  }
  await recordBackup(directUrl, 'worker', now)
}
