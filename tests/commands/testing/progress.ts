import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { printStep } from '#lib/cli/command/steps'
import { minuteMs } from '#lib/time/lengths'

/** Prints once a minute how far a suite is. `run` must pass the given variables to a runner that has our `ProgressReporter`. */
export async function withProgress<T>(name: string, run: (env: Record<string, string>) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-progress-'))
  const file = join(folder, 'progress')
  writeFileSync(file, 'starting')

  const timer = setInterval(() => printStep(`${name}: ${readFileSync(file, 'utf8')}`), minuteMs)
  try {
    return await run({ QUORUM_TEST_PROGRESS: file })
  } finally {
    clearInterval(timer)
    rmSync(folder, { recursive: true, force: true })
  }
}
