import { writeFileSync } from 'node:fs'
import type { FileRun } from '#tests/support/runner/file-order'

const shownFiles = 20

/** Saves each file's time under `path`, the slowest first, and prints the first twenty. */
export function reportFileTimes(files: readonly FileRun[], path: string): void {
  const lines = files
    .toSorted((a, b) => b.ms - a.ms)
    .map(({ file, ms }) => `${(ms / 1000).toFixed(1).padStart(6)} s  ${file}`)

  writeFileSync(path, `${lines.join('\n')}\n`)
  console.log(`\nThe slowest files (all are in ${path}):\n${lines.slice(0, shownFiles).join('\n')}`)
}
