// Allows one installation at a time, because `npm start` and `npm test` may run at once.
import { linkSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import process from 'node:process'
import { setTimeout as wait } from 'node:timers/promises'
import { printProgress } from './output.mjs'
import { isProcessAlive } from './processes.mjs'

const HEARTBEAT_MS = 1_000
const STALE_MS = 15_000

/**
 * Runs `work` while holding the lock file. Takes over the lock of a dead or unresponsive process.
 * @type {<T>(file: string, work: () => Promise<T>) => Promise<T>}
 */
export async function withInstallLock(file, work) {
  let waiting = false
  while (!tryCreateLockFile(file)) {
    if (!waiting && isLockedByOtherCommand(file)) {
      printProgress('waiting for another command to finish installing')
      waiting = true
    }
    await wait(200)
  }
  const heartbeat = setInterval(() => utimesSync(file, new Date(), new Date()), HEARTBEAT_MS)
  const release = () => rmSync(file, { force: true })
  process.once('exit', release)
  try {
    return await work()
  } finally {
    clearInterval(heartbeat)
    process.off('exit', release)
    release()
  }
}

/**
 * Whether another command holds the lock. This process and its parent, the bootstrap, count as the same command.
 * @type {(file: string) => boolean}
 */
function isLockedByOtherCommand(file) {
  try {
    return !['', String(process.pid), process.env.QUORUM_KEEPER].includes(readFileSync(file, 'utf8'))
  } catch {
    return false
  }
}

/** @type {(file: string) => boolean} */
function tryCreateLockFile(file) {
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' })
    return true
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EEXIST') throw error
  }
  removeStaleLock(file)
  return false
}

/**
 * Deletes a stale lock. Renames it first, so that if two processes find it, neither deletes the other's new lock.
 * @type {(file: string) => void}
 */
function removeStaleLock(file) {
  try {
    const holder = readFileSync(file, 'utf8')
    // A lock file without a process id is still being written, so only its age can make it stale.
    const mayBeHeld = !Number(holder) || isProcessAlive(Number(holder))
    if (mayBeHeld && Date.now() - statSync(file).mtimeMs < STALE_MS) return
    const aside = `${file}.${process.pid}`
    renameSync(file, aside)
    if (readFileSync(aside, 'utf8') !== holder) linkSync(aside, file)
    rmSync(aside)
  } catch {
    // Another process removed the lock file first. The caller then tries to take the lock again.
  }
}
