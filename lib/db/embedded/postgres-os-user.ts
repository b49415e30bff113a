import { readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { EmbeddedError } from './error.ts'

export type Owner = { uid: number; gid: number }

/** The account that runs PostgreSQL if we are root. It must exist on the system, or PostgreSQL refuses to start. */
export function findAccountForPostgres(): Owner {
  const accounts = readFileSync('/etc/passwd', 'utf8').split('\n')
  for (const name of ['postgres', 'nobody']) {
    const [, , uid, gid] = accounts.find((line) => line.startsWith(`${name}:`))?.split(':') ?? []
    if (uid && gid) return { uid: Number(uid), gid: Number(gid) }
  }
  throw new EmbeddedError(
    'PostgreSQL does not run as root, and there is no account "postgres" or "nobody" to run it as.',
  )
}

/** Whether the account can enter `path` and all its parent folders. */
export function canEnterFolder(path: string, account: Owner): boolean {
  const here = realpathSync(path)
  const { mode, uid, gid } = statSync(here)
  const bit = uid === account.uid ? 0o100 : gid === account.gid ? 0o010 : 0o001
  return (mode & bit) !== 0 && (dirname(here) === here || canEnterFolder(dirname(here), account))
}
