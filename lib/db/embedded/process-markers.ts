import { mkdir, readdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { isProcessWithSignatureAlive, processSignature } from '../../programs/processes.mjs'

// `npm start` and commands such as `npm run seed` share one database. Each process keeps a marker file while it uses
// the database, and the last to leave stops it. The files of killed processes are ignored.

/** Writes a marker file for this process, so that other processes don't stop the database while this one uses it. */
export async function registerProcess(dataDir: string, key: string): Promise<void> {
  await mkdir(processMarkerFolderOf(dataDir), { recursive: true })
  await writeFile(join(processMarkerFolderOf(dataDir), `${processSignature(process.pid)}.${key}`), '')
}

/** Unregisters this process. Returns true if no other process uses the database. */
export async function unregisterProcess(dataDir: string, key: string): Promise<boolean> {
  await rm(join(processMarkerFolderOf(dataDir), `${processSignature(process.pid)}.${key}`), { force: true })
  let others = 0
  for (const name of await readdir(processMarkerFolderOf(dataDir))) {
    if (isProcessWithSignatureAlive(name.split('.')[0] ?? '')) others++
    else await rm(join(processMarkerFolderOf(dataDir), name), { force: true })
  }
  return others === 0
}

function processMarkerFolderOf(dataDir: string): string {
  return join(dataDir, 'postgres-users')
}
