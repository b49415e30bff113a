import { existsSync, readFileSync } from 'node:fs'
import { fileOf, type Result } from '#tests/commands/testing/results'
import { hasMark, tierOf } from '#tests/support/runner/tiers'

/** From this many seconds, a file belongs to the slow tier. */
const limits = { 'tests/unit/': 4, 'tests/integration/': 2, 'tests/e2e/': 60 }

/** The quick tier's files whose tests took too long for it, one per line, the longest first. */
export function filesTooLong(tests: readonly Result[]): string[] {
  const files = [...Map.groupBy(tests, fileOf)].map(([file, those]) => ({
    file,
    seconds: those.reduce((sum, { ms }) => sum + ms, 0) / 1000,
    limit: limitOf(file),
  }))

  return files
    .filter(({ file, seconds, limit }) => seconds >= limit && tierOf(file) === 'quick' && !isEssential(file))
    .toSorted((a, b) => b.seconds - a.seconds)
    .map(({ file, seconds, limit }) => `${seconds.toFixed(1).padStart(6)} s  ${file} (limit: ${limit} s)`)
}

function limitOf(file: string): number {
  return Object.entries(limits).find(([folder]) => file.startsWith(folder))?.[1] ?? Number.POSITIVE_INFINITY
}

function isEssential(file: string): boolean {
  return existsSync(file) && hasMark(readFileSync(file, 'utf8'), 'essential')
}
