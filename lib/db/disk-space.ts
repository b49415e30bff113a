import { statfs } from 'node:fs/promises'
import { sqlState } from './errors.ts'

/** The space on a folder's disk, in bytes. `free` excludes the space that is reserved for root. */
export type Disk = { folder: string; free: number; total: number }

/** Measures a folder's disk. Null if the folder is missing, or its file system reports no size. */
export async function measureDiskSpace(folder: string): Promise<Disk | null> {
  const stats = await statfs(folder).catch(() => null)
  return stats?.blocks ? { folder, free: stats.bavail * stats.bsize, total: stats.blocks * stats.bsize } : null
}

export function isDiskFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const codes = [(error as { code?: unknown }).code, sqlState(error)]
  return ['ENOSPC', 'EDQUOT', '53100'].some((code) => codes.includes(code)) || isDiskFull(error.cause)
}
