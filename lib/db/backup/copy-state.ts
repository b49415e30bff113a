import { hash } from 'node:crypto'
import { lstat, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { BucketSettings, Env } from '#lib/env'
import { hourMs } from '#lib/time/lengths'

// Which backups were copied. This is kept in files beside the backups, because each server has its own.

export const bucketKeepDays = 30

/** The bucket, or the value of BACKUP_COPY. */
export type CopyTarget = BucketSettings | string

/** For `doctor`, which doesn't open the database: its folder in the bucket, and the time of the backup that it came from. */
export type DatabaseFacts = { ownFolder?: string; restoredBackupMadeAt?: number | undefined }

type CopyState = { copied: string[]; error: string | null; triedAt: number } & DatabaseFacts

export function copyTargetsOf({ backupBucket, backupCopy }: Env): CopyTarget[] {
  return [backupBucket, backupCopy].filter((target) => target !== null)
}

/** Whether to remind people that no backup leaves the server. */
export function lacksDailyCopy(env: Env): boolean {
  return env.mode === 'production' && env.backups === 'daily' && env.backupReminder && copyTargetsOf(env).length === 0
}

const fileNameOf = (target: CopyTarget) => (typeof target === 'string' ? 'copies' : 'bucket')
const stateFileIn = (folder: string, target: CopyTarget) =>
  join(/* turbopackIgnore: true */ folder, `${fileNameOf(target)}.json`)
export const copyLockIn = (folder: string, target: CopyTarget) =>
  join(/* turbopackIgnore: true */ folder, `${fileNameOf(target)}.lock`)

/** Shows when a setting has changed. The setting itself may contain a password. */
const hashOf = (target: CopyTarget) => hash('sha256', typeof target === 'string' ? target : JSON.stringify(target))

/** Why backups aren't copied to one of the targets, or null. A copy that hangs saves no error, but keeps its lock. */
export async function readCopyError(folder: string, targets: CopyTarget[], now: Date): Promise<string | null> {
  for (const target of targets) {
    const lock = await lstat(/* turbopackIgnore: true */ copyLockIn(folder, target)).catch(() => null)
    if (lock && +now - lock.mtimeMs > 2 * hourMs) return 'Copying has taken over two hours. Check where the copies go.'

    const { error } = await readCopyState(folder, target)
    if (error) return error
  }
  return null
}

export async function readCopyState(folder: string, target: CopyTarget): Promise<CopyState> {
  const file = stateFileIn(folder, target)
  const saved: (CopyState & { targetHash: string }) | null = await readFile(/* turbopackIgnore: true */ file, 'utf8')
    .then(JSON.parse)
    .catch(() => null)

  return saved?.targetHash === hashOf(target) ? saved : { copied: [], error: null, triedAt: 0 }
}

export function saveCopyState(folder: string, target: CopyTarget, state: CopyState): Promise<void> {
  const text = JSON.stringify({ targetHash: hashOf(target), ...state })

  return writeFile(stateFileIn(folder, target), text, { mode: 0o600 })
}
