import { statfs } from 'node:fs/promises'
import { sqlState } from './errors.ts'

/** The space on a folder's disk, in bytes. `free` excludes the space that is reserved for root. */
export type Disk = { folder: string; free: number; total: number }

/** Measures a folder's disk. Null if the folder is missing, or its file system reports no size. */
export async function measureDiskSpace(folder: string): Promise<Disk | null> {
  const stats = await statfs(folder).catch(() => null)
  if (!stats?.blocks) return null
  // Blocks are counted in `frsize`, which older releases of Node don't report. On some file systems, `bsize` is far larger.
  const unit = (stats as { frsize?: number }).frsize || stats.bsize
  return { folder, free: stats.bavail * unit, total: stats.blocks * unit }
}

export function isDiskFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const codes = [(error as { code?: unknown }).code, sqlState(error)]
  return ['ENOSPC', 'EDQUOT', '53100'].some((code) => codes.includes(code)) || isDiskFull(error.cause)
}
