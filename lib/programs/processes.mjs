// Tells whether a process is alive. This is JavaScript, because the bootstrap needs it before it has a Node that runs TypeScript.
import { readFileSync } from 'node:fs'
import process from 'node:process'

/**
 * Whether a process with this id exists and is not a zombie.
 * @type {(pid: number) => boolean}
 */
export function isProcessAlive(pid) {
  try {
    process.kill(pid, 0)
  } catch (error) {
    // The process exists, but belongs to another account.
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM'
  }
  return readProcessStat(pid)?.state !== 'Z'
}

/**
 * Identifies a process by its id and, if available, its start time, because process ids are reused.
 * @type {(pid: number) => string}
 */
export function processSignature(pid) {
  return `${pid}-${readProcessStat(pid)?.startedAt ?? 0}`
}

/** @type {(signature: string) => boolean} */
export function isProcessWithSignatureAlive(signature) {
  const pid = Number.parseInt(signature, 10)
  return pid > 0 && isProcessAlive(pid) && processSignature(pid) === signature
}

/**
 * The state and start time: fields 3 and 22 of /proc/<pid>/stat. Field 2 may contain spaces and parentheses.
 * @type {(pid: number) => { state: string, startedAt: string } | undefined}
 */
function readProcessStat(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return { state: fields[0] ?? '', startedAt: fields[19] ?? '' }
  } catch {
    return undefined
  }
}
