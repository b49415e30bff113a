import { spawn } from 'node:child_process'
import { join, resolve } from 'node:path'

/** The output of embedded-child.ts: the database's details, or the error. */
export type Said = { pid?: number; reused?: boolean; name?: string; message?: string }

/** Starts a database in a separate process, optionally under another account; see embedded-child.ts. */
export async function runEmbedded(folder: string, end: 'stop' | 'leave', as?: Account): Promise<Said> {
  const script = join(import.meta.dirname, 'embedded-child.ts')
  const child = spawn(process.execPath, [script, folder, end], {
    ...as,
    cwd: '/',
    env: { QUORUM_PROGRAMS: resolve('.data', 'programs'), ...process.env },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let output = ''
  child.stdout.on('data', (part) => {
    output += part
  })
  await new Promise((closed) => child.once('close', closed))
  return JSON.parse(output) as Said
}

type Account = { uid: number; gid: number }
