import { readdir, readFile } from 'node:fs/promises'

/** Clock ticks per second in /proc, which is 100 on every Linux that Node supports. */
const TICKS = 100

/** The CPU seconds of a process with all its threads. NaN without /proc. */
export async function cpuSeconds(pid: number): Promise<number> {
  return (await readStat(pid)).own
}

/** The CPU seconds of a process and its children, running or ended, as for all of PostgreSQL. NaN without /proc. */
export async function cpuSecondsWithChildren(pid: number): Promise<number> {
  const children = await childrenOf(pid)
  const { own, ofEndedChildren } = await readStat(pid)
  return children.reduce((sum, child) => sum + child.own, own + ofEndedChildren)
}

type Stat = { pid: number; parent: number; own: number; ofEndedChildren: number }

async function childrenOf(pid: number): Promise<Stat[]> {
  const pids = (await readdir('/proc').catch(() => [])).map(Number).filter(Number.isInteger)
  return (await Promise.all(pids.map(readStat))).filter(({ parent }) => parent === pid)
}

async function readStat(pid: number): Promise<Stat> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '')
  // The numbers are those of proc_pid_stat(5). The second field, in parentheses, may contain spaces.
  const fromThird = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  const field = (number: number) => Number(fromThird[number - 3])

  return {
    pid,
    parent: field(4),
    own: (field(14) + field(15)) / TICKS,
    ofEndedChildren: (field(16) + field(17)) / TICKS,
  }
}

/** The most resident memory that a process has had, in MB. NaN without /proc. */
export async function peakMb(pid: number): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '')
  return Number(/VmHWM:\s*(\d+)/.exec(status)?.[1]) / 1024
}

/** The memory of a process and its children that the system can't take back without swap, in MB. NaN without /proc. */
export async function ownMb(pid: number): Promise<number> {
  // A child may end before it is read.
  const ofChildren = await Promise.all((await childrenOf(pid)).map(async (child) => (await readOwnMb(child.pid)) || 0))
  return ofChildren.reduce((sum, one) => sum + one, await readOwnMb(pid))
}

async function readOwnMb(pid: number): Promise<number> {
  const sums = await readFile(`/proc/${pid}/smaps_rollup`, 'utf8').catch(() => '')
  const kilobytes = (name: string) => Number(new RegExp(`${name}:\\s*(\\d+)`).exec(sums)?.[1])

  return (kilobytes('Pss_Anon') + kilobytes('Pss_Shmem')) / 1024
}
