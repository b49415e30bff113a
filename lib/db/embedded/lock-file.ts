import { link, readFile, readlink, rename, rm, stat, symlink, writeFile } from 'node:fs/promises'
import { setTimeout as wait } from 'node:timers/promises'
import { isDiskFull } from '#lib/db/disk-space'
import { isProcessWithSignatureAlive, processSignature } from '../../programs/processes.mjs'
import { EmbeddedError } from './error.ts'

const LOCK_TIMEOUT_MS = 60_000

/** Runs `work` under a lock file. Takes over a dead process's lock, and waits up to `timeoutMs` for a live one's. */
export async function withLock<T>(
  file: string,
  work: () => Promise<T>,
  timeoutMs: number = LOCK_TIMEOUT_MS,
): Promise<T> {
  const end = Date.now() + timeoutMs
  while (!(await tryAcquireLock(file))) {
    if (Date.now() > end) throw new EmbeddedError(`Another process has been holding ${file} too long.`)
    await wait(25)
  }
  try {
    return await work()
  } finally {
    await rm(file, { force: true })
  }
}

/** Writes the owner to a temporary file and links that into place, so that a lock is never half-written. */
async function tryAcquireLock(file: string): Promise<boolean> {
  const draft = `${file}.${process.pid}.${Math.random().toString(36).slice(2)}`
  const owner = processSignature(process.pid)
  try {
    await writeFile(draft, owner).then(
      () => linkOrCopy(draft, file),
      // On a full disk, lock with a symbolic link, which still fits. That lets a backup to another disk run.
      (error) => (isDiskFull(error) ? symlink(owner, file) : Promise.reject(error)),
    )
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    await removeStaleLock(file, draft)
    return false
  } finally {
    await rm(draft, { force: true })
  }
}

/** Creates `to`, or fails if it exists. FAT, exFAT and some network drives have no hard links, and get a copy. */
async function linkOrCopy(from: string, to: string): Promise<void> {
  await link(from, to).catch(async (error: NodeJS.ErrnoException) => {
    if (!['EPERM', 'ENOTSUP', 'ENOSYS'].includes(error.code ?? '')) throw error
    await writeFile(to, await readFile(from), { flag: 'wx' })
  })
}

const lockOwnerOf = (file: string) => readlink(file).catch(() => readFile(file, 'utf8'))

/**
 * Removes a dead process's lock. The file is moved to `aside` instead of deleted, so that it can be put back if another
 * process took the lock just before the move.
 */
async function removeStaleLock(file: string, aside: string): Promise<void> {
  try {
    const holder = await lockOwnerOf(file)
    if (isProcessWithSignatureAlive(holder)) return
    // A lock that `linkOrCopy` is copying is empty for a moment.
    if (holder === '' && Math.abs(Date.now() - (await stat(file)).mtimeMs) < 5_000) return
    await rename(file, aside)
    if ((await lockOwnerOf(aside)) !== holder) await linkOrCopy(aside, file)
  } catch {
    // Another process removed the stale lock first. The caller tries again to take the lock.
  }
}
