/** The SQLSTATE of a database error, wherever the driver adapter puts it; null for other errors. */
export function sqlState(error: unknown): string | null {
  if (!(error instanceof Error)) return null
  const meta = (error as { meta?: { driverAdapterError?: { cause?: { originalCode?: string } }; code?: string } }).meta
  const cause = (error as { cause?: { originalCode?: string } }).cause
  return meta?.driverAdapterError?.cause?.originalCode ?? cause?.originalCode ?? meta?.code ?? null
}

/** The database cannot be used. The message tells the site's operator what to do. */
export class DatabaseError extends Error {
  override name = 'DatabaseError'
}

/** A backup could not be made or read. The message is for the site's operator. */
export class BackupError extends Error {
  override name = 'BackupError'
}

/** A file that could be read isn't a complete backup, so another try won't help. */
export class DamagedBackupError extends BackupError {}

/** A newer version of Quorum made the backup. */
export class NewerBackupError extends BackupError {}
