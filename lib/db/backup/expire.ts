import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { log } from '#lib/log'
import { hourMs } from '#lib/time/lengths'
import { verifyBackup } from './restore.ts'
import { findNewestBackup, listExpiredBackups } from './save-and-rotate.ts'

/** A backup must count as expired for this long before it is deleted. Otherwise a clock that is briefly wrong would delete all. */
const graceMs = 12 * hourMs

/** When each file was first found expired, by the monotonic clock. */
let expiredSince = new Map<string, number>()

/** Deletes backups after a year, so that deleted people don't stay in them. Throws instead if the newest one is damaged. */
export async function deleteExpiredBackups(folder: string, now: Date): Promise<void> {
  const files = (await listExpiredBackups(folder, now)).map((name) => join(folder, name))
  expiredSince = new Map(files.map((file) => [file, expiredSince.get(file) ?? performance.now()]))
  const due = [...expiredSince].filter(([, since]) => performance.now() - since >= graceMs)
  if (due.length === 0) return
  expiredSince.clear()
  await verifyBackup(join(folder, (await findNewestBackup(folder, now)) ?? ''))
  for (const [file] of due) {
    await rm(file, { force: true })
    log().info({ file }, 'deleted a backup that was a year old')
  }
}
