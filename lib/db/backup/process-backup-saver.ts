import { join } from 'node:path'

export function backupFolderOf(dataFolder: string): string {
  return join(dataFolder, 'backups')
}

/** Makes backups in the site's data folder. `before` names the upcoming change, and becomes part of the file name. */
export type BackupService = { folder: string; save: (before: string) => Promise<unknown> }

const shared = globalThis as { __quorumBackups?: BackupService }

/** Sets the service at startup. It is stored on globalThis, because Next's bundles have their own copy of this file. */
export function setBackupSaver(backupService: BackupService): void {
  shared.__quorumBackups = backupService
}

/** Returns the backup service. Throws if the process was not started with `npm start` or `npm run dev`. */
export function processBackupSaver(): BackupService {
  if (!shared.__quorumBackups) throw new Error('There is no folder for backups; start with npm start or npm run dev.')
  return shared.__quorumBackups
}
