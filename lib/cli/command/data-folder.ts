import { randomBytes } from 'node:crypto'
import { accessSync, linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { backupFolderOf } from '#lib/db/backup/process-backup-saver'
import { type CommandOptions, callFor, commandLineOf } from '../bootstrap/command-line.mjs'
import { Refusal } from './refusal.ts'

/** The root folder of the repository, or of the unpacked package. */
export const root: string = resolve(import.meta.dirname, '../../..')

/** The folder that contains `.data`: the repository, or the folder in which an installed package was started. */
export const home: string = process.env.QUORUM_HOME ?? root

/** Whether this process runs in the container image, whose files never change. */
export const inContainer: boolean = Boolean(process.env.QUORUM_CONTAINER)

/** A command as the operator types it: with npm in a clone, npx for an installed package, or `quorum` on a server or in a container. */
export function formatCliCommand(command: string, args = '', options: Omit<CommandOptions, 'args'> = {}): string {
  const callOutsideContainer = callFor(home, home === root ? 'npm run' : 'npx quorum')

  return commandLineOf({ home, call: inContainer ? 'quorum' : callOutsideContainer }, command, { args, ...options })
}

/** The full path of a file that an operator named. The command `quorum` changes the folder and the account before we start. */
export function typedPath(path: string, base: string = home): string {
  const { QUORUM_TYPED_IN: typedIn } = process.env
  const fullPath = resolve(typedIn || base, path)
  if (typedIn && isInClosedFolder(fullPath))
    throw new Refusal(`sudo quorum runs as the site’s account, which may not use ${fullPath}. Use a path in /tmp.`)

  return fullPath
}

function isInClosedFolder(path: string): boolean {
  try {
    accessSync(path)
    return false
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES'
  }
}

/** The folder for persistent data. Local and production mode have separate ones, and `QUORUM_DATA` overrides both. */
export function dataFolder(mode: 'local' | 'production'): string {
  return resolve(home, process.env.QUORUM_DATA || join('.data', mode))
}

export function backupFolder(mode: 'local' | 'production'): string {
  return backupFolderOf(dataFolder(mode))
}

/** Whether the data folder survives a restart. In a container, it does only if entrypoint.sh found a volume. */
export const isDataPersistent: boolean = !inContainer || Boolean(process.env.QUORUM_VOLUME)

/** The data folder's id (part of cookie names) and the default secret key of the site. Both are generated once. */
export function dataFolderIdentityOf(folder: string): { instance: string; secret: string } {
  mkdirSync(folder, { recursive: true })
  return {
    instance: readOrCreateFile(join(folder, 'id'), () => randomBytes(4).toString('hex'), 0o644),
    secret: readOrCreateFile(join(folder, 'secret'), () => randomBytes(32).toString('base64url'), 0o600),
  }
}

/** Reads a file, first creating it atomically from `make()` if it is missing or was left empty by a system crash. */
function readOrCreateFile(file: string, make: () => string, mode: number): string {
  try {
    const stored = readFileSync(file, 'utf8')
    if (stored !== '') return stored
    rmSync(file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
  }
  const draft = `${file}.${process.pid}`
  writeFileSync(draft, make(), { mode })
  try {
    linkSync(draft, file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
  } finally {
    rmSync(draft, { force: true })
  }
  return readFileSync(file, 'utf8')
}
