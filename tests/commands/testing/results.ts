import { relative } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { root } from '#lib/cli/command/data-folder'

/** How one test ended. Only a failed test has an `error`, and only a skipped one says why it was `skipped`. */
export type Result = { name: string; ms: number; error?: string | undefined; skipped?: string | undefined }

type VitestFile = {
  name: string
  status: string
  message?: string
  assertionResults: {
    fullName: string
    status: string
    duration?: number | null
    failureMessages?: string[]
    meta?: { skipped?: string }
  }[]
}
type Run = {
  annotations?: { description?: string }[]
  duration: number
  parallelIndex?: number
  startTime?: string
  status?: string
  errors?: { message?: string }[]
}
type Suite = { specs?: { title: string; file: string; ok: boolean; tests: { results: Run[] }[] }[]; suites?: Suite[] }

/** The reason shown for a test that was skipped without `needs`. */
const notReached = 'not reached, because its setup or an earlier test failed'

/** The tests in a JSON report of Vitest or Playwright. */
export function resultsIn(report: string): Result[] {
  const read = JSON.parse(report) as { testResults: VitestFile[] } | { suites: Suite[] }
  return 'suites' in read ? read.suites.flatMap(ofSuite) : read.testResults.flatMap(ofFile)
}

/** A file that fails outside its tests, such as while loading, counts as one failed test. */
function ofFile({ name, status, message = '', assertionResults }: VitestFile): Result[] {
  const file = relative(root, name)
  const tests = assertionResults.map((test) => ({
    name: `${file}: ${test.fullName}`,
    ms: test.duration ?? 0,
    error: test.status === 'failed' ? (test.failureMessages?.[0] ?? '') : undefined,
    skipped: ['passed', 'failed'].includes(test.status) ? undefined : (test.meta?.skipped ?? notReached),
  }))
  return status === 'failed' && !tests.some(hasFailed) ? [...tests, { name: file, ms: 0, error: message }] : tests
}

function ofSuite({ specs = [], suites = [] }: Suite): Result[] {
  const own = specs.map(({ title, file, ok, tests }) => {
    const runs = tests.flatMap(({ results }) => results)
    return {
      name: `tests/e2e/${file}: ${title}`,
      ms: runs.reduce((sum, { duration }) => sum + duration, 0),
      error: ok ? undefined : (runs.flatMap(({ errors = [] }) => errors)[0]?.message ?? ''),
      skipped: runs.every(({ status }) => status === 'skipped')
        ? (runs[0]?.annotations?.[0]?.description ?? notReached)
        : undefined,
    }
  })
  return [...own, ...suites.flatMap(ofSuite)]
}

/** For each worker in a JSON report of Playwright, the files that it ran, in order. */
export function workerOrdersIn(report: string): string[][] {
  const { suites } = JSON.parse(report) as { suites: Suite[] }
  const runs = suites.flatMap(runsOf).filter(({ parallelIndex = -1 }) => parallelIndex >= 0)
  const inOrder = runs.toSorted((a, b) => Date.parse(a.startTime ?? '') - Date.parse(b.startTime ?? ''))

  const workers = Map.groupBy(inOrder, ({ parallelIndex }) => parallelIndex)
  return [...workers.values()].map((those) => [...new Set(those.map(({ file }) => `tests/e2e/${file}`))])
}

function runsOf({ specs = [], suites = [] }: Suite): (Run & { file: string })[] {
  const own = specs.flatMap(({ file, tests }) =>
    tests.flatMap(({ results }) => results.map((run) => ({ ...run, file }))),
  )
  return [...own, ...suites.flatMap(runsOf)]
}

/** For each worker, the command that runs its files again in the same order. Says which workers had a failed test. */
export function commandsToRepeat(orders: readonly string[][], tests: readonly Result[]): string[] {
  const failedFiles = new Set(tests.filter(hasFailed).map(fileOf))

  return orders.flatMap((files, at) => [
    `  worker ${at + 1}${files.some((file) => failedFiles.has(file)) ? ', which had a failure' : ''}:`,
    `      npm test -- --in-order ${files.join(' ')}`,
  ])
}

/** The path of a test's file. */
export const fileOf = ({ name }: Result): string => name.split(': ')[0] ?? ''

/** Whether a test failed. */
export function hasFailed({ error }: Result): boolean {
  return error !== undefined
}

/** The slowest tests, one per line. */
export function slowest(tests: readonly Result[], count = 10): string[] {
  const sorted = tests.toSorted((a, b) => b.ms - a.ms).slice(0, count)
  return sorted.map(({ name, ms }) => `${(ms / 1000).toFixed(1).padStart(6)} s  ${name}`)
}

/** Each failed test with the start of its error. */
export function failures(tests: readonly Result[]): string[] {
  return tests.filter(hasFailed).flatMap(({ name, error = '' }) => {
    const lines = stripVTControlCharacters(error)
      .split('\n')
      .filter((line) => line.trim() && !/node_modules|<anonymous>/.test(line))
    return [`  ${name}`, ...lines.slice(0, 8).map((line) => `      ${line.trim().slice(0, 240)}`)]
  })
}

/** Each reason for skipping, with the number of its tests in each file. */
export function skips(tests: readonly Result[]): string[] {
  const skipped = tests.filter((test) => test.skipped)
  return [...Map.groupBy(skipped, (test) => test.skipped)].flatMap(([reason, those]) => [
    `  ${reason}`,
    ...[...Map.groupBy(those, fileOf)].map(([file, { length }]) => `      ${length} in ${file}`),
  ])
}
