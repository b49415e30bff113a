import { existsSync, readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { pid as ownId, platform } from 'node:process'

/** Whether a process with this id exists and is not a zombie. */
export function isProcessAlive(pid: number): boolean {
  try {
    process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
  return readProcessStat(pid)?.state !== 'Z'
}

/** Identifies a process by its id and, if available, its start time, because process ids are reused. */
export function processSignature(pid: number): string {
  return `${pid}-${readProcessStat(pid)?.startedAt ?? 0}`
}

export function isProcessWithSignatureAlive(written: string): boolean {
  const pid = Number.parseInt(written, 10)
  return pid > 0 && isProcessAlive(pid) && processSignature(pid) === written
}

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

/** The state and start time: fields 3 and 22 of /proc/<pid>/stat. Field 2 may contain spaces and parentheses. */
function readProcessStat(pid: number): { state: string; startedAt: string } | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return { state: fields[0] ?? '', startedAt: fields[19] ?? '' }
  } catch {
    return undefined
  }
}
