import { existsSync, readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { pid as ownId, platform } from 'node:process'
import { isProcessAlive } from '../../programs/processes.mjs'

/**
 * The ids of processes whose working directory is `folder`, or undefined without /proc. PostgreSQL's processes use
 * their data folder as the working directory.
 */
export function processesWorkingInFolder(folder: string): number[] | undefined {
  return allProcessIds()?.filter((pid) => workingFolderOfProcess(pid) === folder)
}

/** All process ids. Undefined without /proc. */
function allProcessIds(): number[] | undefined {
  if (platform !== 'linux' || !existsSync(`/proc/${ownId}`)) return undefined
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
}

/**
 * A dummy setting that puts the data folder's real path on PostgreSQL's command line, so that
 * `findPostmastersByDataFolder` can match it. The `-D` argument may be only a file descriptor.
 */
export function postgresArgNamingDataFolder(folder: string): string {
  return `quorum.folder=${join(realpathSync(dirname(folder)), basename(folder))}`
}

/** The ids of PostgreSQL servers started with this data folder, even if it has moved since. Empty without /proc. */
export function findPostmastersByDataFolder(folder: string): number[] {
  const names = [folder, postgresArgNamingDataFolder(folder)]
  const started = (pid: number) => {
    const words = commandLineOfProcess(pid)
    return words[0]?.endsWith('postgres') && words.some((word) => names.includes(word)) && isProcessAlive(pid)
  }
  return allProcessIds()?.filter(started) ?? []
}

function commandLineOfProcess(pid: number): string[] {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0')
  } catch {
    return []
  }
}

function workingFolderOfProcess(pid: number): string | undefined {
  try {
    return readlinkSync(`/proc/${pid}/cwd`)
  } catch {
    return undefined
  }
}
