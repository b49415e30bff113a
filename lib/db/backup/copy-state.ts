import { hash } from 'node:crypto'
import { lstat, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hourMs } from '#lib/time/lengths'

// Which backups were copied to BACKUP_COPY. This is a file beside the backups, because each server has its own.

/** `targetHash` shows when the setting has changed. The setting itself may contain a password. */
type CopyState = { targetHash: string; copied: string[]; error: string | null; triedAt: number }

export const copyLockIn = (folder: string) => join(folder, 'copies.lock')
export const stateFileIn = (folder: string) => join(folder, 'copies.json')

/** Why backups aren't copied, or null. A copy that hangs saves no error, but keeps its lock. */
export async function readCopyError(folder: string, target: string, now: Date): Promise<string | null> {
  const lock = await lstat(/* turbopackIgnore: true */ copyLockIn(folder)).catch(() => null)
  if (lock && +now - lock.mtimeMs > 2 * hourMs) return 'Copying has taken over two hours.'
  return (await readCopyState(folder, target)).error
}

export async function readCopyState(folder: string, target: string): Promise<CopyState> {
  const targetHash = hash('sha256', target)
  const saved: CopyState | null = await readFile(/* turbopackIgnore: true */ stateFileIn(folder), 'utf8')
    .then(JSON.parse)
    .catch(() => null)
  return saved?.targetHash === targetHash ? saved : { targetHash, copied: [], error: null, triedAt: 0 }
}
