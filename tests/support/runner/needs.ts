import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test is skipped. */
    skipped?: string
  }
}

/** Options of a test or suite that is skipped unless this machine has `what`. The run names that at its end. */
export function needs(what: string, present: unknown): { skip: boolean; meta: { skipped?: string } } {
  return present ? { skip: false, meta: {} } : { skip: true, meta: { skipped: `needs ${what}` } }
}

/** Whether this program is in PATH and succeeds with that argument. */
export function hasProgram(program: string, argument = '--version'): boolean {
  return spawnSync(program, [argument]).status === 0
}

/** For tests that read about processes or sockets in Linux's /proc. */
export const needsProc = needs('Linux’s /proc', existsSync(`/proc/${process.pid}/environ`))
