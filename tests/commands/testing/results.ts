import { relative } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { root } from '#lib/cli/command/data-folder'
import type { FileRun } from '#tests/support/runner/file-order'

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

/** Each file's time, as the sum of its tests'. */
export function fileRunsOf(tests: readonly Result[]): FileRun[] {
  return [...Map.groupBy(tests, fileOf)].map(([file, those]) => ({
    file,
    ms: those.reduce((sum, { ms }) => sum + ms, 0),
  }))
}

/** For each worker, the command that repeats its files up to the first that failed, unless that was its first. */
export function commandsToRepeat(files: readonly FileRun[], tests: readonly Result[]): string[] {
  const failedFiles = new Set(tests.filter(hasFailed).map(fileOf))
  const inWorkers = files.filter(({ worker }) => worker !== undefined)

  return [...Map.groupBy(inWorkers, ({ worker }) => worker).values()].flatMap((runs) => {
    const order = runs.map(({ file }) => file)
    const firstFailed = order.findIndex((file) => failedFiles.has(file))
    return firstFailed > 0 ? `  npm test -- --in-order ${order.slice(0, firstFailed + 1).join(' ')}` : []
  })
}

/** The path of a test's file. */
const fileOf = ({ name }: Result): string => name.split(': ')[0] ?? ''

/** Whether a test failed. */
export function hasFailed({ error }: Result): boolean {
  return error !== undefined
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
