import { isDiskFull, measureDiskSpace } from '#lib/db/disk-space'
import { siteModeOf } from '#lib/env'
import { dataFolder, home, root } from './data-folder.ts'
import { createShutdownHandler, type Lifecycle } from './lifecycle.ts'
import { Refusal } from './refusal.ts'

/** The command's start time. The bootstrap sets it, so that all printed steps count from the same moment. */
const startedAt = Number(process.env.QUORUM_STARTED_AT ?? Date.now())

/** A disk with less free space counts as full: PostgreSQL needs this much for its next WAL segment. */
const FULL_BYTES = 16 * 1024 * 1024

export function printStep(text: string): void {
  const seconds = (Date.now() - startedAt) / 1000
  // With --json, standard output holds only the result.
  const print = process.argv.includes('--json') ? console.error : console.log
  print(`${seconds.toFixed(1).padStart(6)} s  ${text}`)
}

/** Runs `work` in the repository's folder, closes its resources and exits. `DEBUG=1` shows an error's stack trace. */
export async function runCommand(work: (lifecycle: Lifecycle) => Promise<void>): Promise<void> {
  process.chdir(root)
  const lifecycle = createShutdownHandler()
  try {
    await work(lifecycle)
    await lifecycle.closeAll()
    process.exit(process.exitCode ?? 0)
  } catch (error) {
    console.error(`\n${await errorMessageWithDiskHint(error)}`)
    await lifecycle.closeAll()
    process.exit(1)
  }
}

/**
 * An error's message, plus a hint if a disk is full. The cause is otherwise hard to find: failed writes rarely name
 * their file, and PostgreSQL cannot log anything on a full disk.
 */
async function errorMessageWithDiskHint(error: unknown): Promise<string> {
  const disks = await Promise.all([dataFolder(siteModeOf(process.env)), home].map(measureDiskSpace))
  const full = disks.find((disk) => disk && disk.free < FULL_BYTES)
  if (!full) return errorMessageOf(error)
  const advice = `The disk with ${full.folder} is full. Make room there, and try again.`
  return isDiskFull(error) && !process.env.DEBUG ? advice : `${errorMessageOf(error)}\n${advice}`
}

function errorMessageOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error)
  if (process.env.DEBUG) return error.stack ?? error.message
  const ours =
    error instanceof Refusal ||
    ['EmbeddedError', 'BackupError', 'DatabaseError', 'ProgramError', 'SettingsError'].includes(error.name)
  return ours ? error.message : `${error.message || error.name}\n(DEBUG=1 shows where this comes from.)`
}

/** A number with its noun, in English like all output of commands: "1 row", "1,200 rows". */
export const formatCount = (count: number, noun: string): string =>
  `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`

export const formatTime = (time: Date): string =>
  time.toLocaleString('en-US', { dateStyle: 'long', timeStyle: 'short' })
