import { openAsBlob } from 'node:fs'
import { basename, join } from 'node:path'
import { withLock } from '#lib/db/embedded/lock-file'
import type { Env } from '#lib/env'
import { dayMs, hourMs } from '#lib/time/lengths'
import { Bucket } from './bucket.ts'
import { ensureOwnFolder, listCopies, parseCopyPath } from './bucket-folders.ts'
import { bucketKeepDays, copyLockIn, type DatabaseFacts, readCopyState, saveCopyState } from './copy-state.ts'
import { readRestoredBackupTime } from './record-restore.ts'
import { findNewestBackup } from './save-and-rotate.ts'

/** Copies the newest backup to the bucket, if there is one, and deletes this database's old copies. Returns why that failed, or null. */
export async function copyToBucket(backups: string, env: Env, now: Date, signal?: AbortSignal): Promise<string | null> {
  const { backupBucket: settings } = env
  const newest = await findNewestBackup(backups, now)
  if (!settings || !newest) return null

  const copy = async () => {
    if ((await readCopyState(backups, settings)).copied.includes(newest)) return null

    let error: string | null = null
    let facts: DatabaseFacts = {}
    try {
      const bucket = new Bucket(settings, signal)
      const folder = await ensureOwnFolder(env, now)
      facts = { ownFolder: folder, restoredBackupMadeAt: await readRestoredBackupTime(env.directUrl) }
      await uploadOnce(bucket, folder, join(backups, newest))
      await deleteOldCopies(bucket, folder, now)
    } catch (failure) {
      if (signal?.aborted) return null
      error = `${(failure as Error).message} The settings are BACKUP_BUCKET_*, which sudo quorum setup asks for.`
    }

    await saveCopyState(backups, settings, { copied: error ? [] : [newest], error, triedAt: +now, ...facts })
    return error
  }
  // The site and `npm run backup` both copy.
  return withLock(copyLockIn(backups, settings), copy, hourMs)
}

/** While deleting fails, each retry would otherwise add a version of the file. */
async function uploadOnce(bucket: Bucket, folder: string, file: string): Promise<void> {
  const path = `${folder}/${basename(file)}`

  if (!(await bucket.list(`${folder}/`)).includes(path)) await bucket.upload(path, await openAsBlob(file))
}

/** The newest copy stays, however old it is. */
async function deleteOldCopies(bucket: Bucket, folder: string, now: Date): Promise<void> {
  const [newest] = await listCopies(bucket, now, folder)
  if (!newest) throw new Error('The bucket took the backup, but doesn’t list it. Check the bucket’s address and name.')

  const keepFrom = Math.min(+now - bucketKeepDays * dayMs, +newest.madeAt)
  await bucket.deleteForGood(`${folder}/`, (path) => {
    const copy = parseCopyPath(path)
    return copy !== null && +copy.madeAt < keepFrom
  })
}
