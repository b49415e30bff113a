import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { runTool } from '#lib/cli/command/run'
import { hasFailed, type Result, resultsIn, workerOrdersIn } from '#tests/commands/testing/results'
import { runTscAnew, runTscIncrementally } from '#tests/commands/testing/tsc'

/** The result of a suite. A check that has no tests, such as lint, counts as one test. */
export type Count = {
  passed: number
  failed: number
  skipped: number
  tests?: Result[]
  /** For each worker, the files that it ran, in order. */
  orders?: string[][]
  /** Shown at the end of the run, which it doesn't fail. */
  warning?: string
}

/** A project in vitest.config.ts. */
export type Project =
  | 'unit'
  | 'slow-unit'
  | 'integration'
  | 'slow-integration'
  | 'samples'
  | 'site'
  | 'own-sites'
  | 'journey'
  | 'browsers'
  | 'server'

/** Additional environment variables for a suite. */
type SuiteOptions = { env?: Record<string, string> }

const results = (name: string) => join('tests', '.results', `${name}.json`)

/** Checks all types, including Next's route types. Ignores earlier results, which can contain outdated errors. */
export function types(): Promise<Count> {
  return checkTypes(runTscAnew)
}

/** The same, but reuses the last run's results where it can. */
export function incrementalTypes(): Promise<Count> {
  return checkTypes(runTscIncrementally)
}

async function checkTypes(runTsc: typeof runTscAnew): Promise<Count> {
  const made = await runTool('next', ['typegen'])
  return countAsOneTest(made.code === 0 ? await runTsc(root) : made)
}

/** Runs Biome's linter and formatter check. */
export function lint(): Promise<Count> {
  return lintFiles(['.'])
}

/** The same for these files, except for deleted ones and those that Biome doesn't know, such as pictures. */
export async function lintFiles(files: string[]): Promise<Count> {
  const existing = files.filter((file) => existsSync(join(root, file)))
  // Without a path, Biome would check all files.
  if (existing.length === 0) return { passed: 0, failed: 0, skipped: 0 }

  return countAsOneTest(await runTool('biome', ['check', '--no-errors-on-unmatched', '--', ...existing]))
}

/** Runs a Vitest project, or these test files of any project. `later` prints the output only at the end. */
export async function vitest(
  project: Project | undefined,
  { files = [], later = false, env = {} }: SuiteOptions & { files?: string[]; later?: boolean } = {},
): Promise<Count> {
  const file = freshFile(project ?? 'files')
  const orderFile = freshFile(`${project ?? 'files'}-order`)

  // When suites run in parallel, a line for each file would bury the totals.
  const reporters = [
    `--reporter=${later ? 'minimal' : 'default'}`,
    '--reporter=json',
    `--outputFile.json=${file}`,
    '--reporter=./tests/support/runner/file-order.ts',
    '--reporter=./tests/support/runner/progress-reporter.ts',
  ]
  const args = ['run', ...(project ? ['--project', project] : []), ...files, ...reporters]
  const { code, output } = await runTool('vitest', args, {
    show: !later,
    env: { ...env, QUORUM_TEST_ORDER_REPORT: orderFile },
  })
  if (later) console.log(output)

  return countOrFail(code, () => ({
    ...countVitest(readFileSync(file, 'utf8')),
    orders: JSON.parse(readFileSync(orderFile, 'utf8')),
  }))
}

/** Runs Playwright with this Chromium against the production build: all tests, or only these files on a separate site. */
export async function playwright(
  chromium: string,
  { files = [], env = {} }: SuiteOptions & { files?: string[] } = {},
): Promise<Count> {
  const file = freshFile('e2e')
  const args = playwrightArgs(files)
  const { code } = await runTool('playwright', args, { show: true, env: { ...env, QUORUM_E2E_CHROMIUM: chromium } })
  return countOrFail(code, () => countPlaywright(readFileSync(file, 'utf8')))
}

/** Without `--no-deps`, Playwright would also run all the projects that follow those of the files. */
export function playwrightArgs(files: string[]): string[] {
  return files.length > 0 ? ['test', ...files, '--no-deps'] : ['test']
}

/** Deletes the data of test sites. */
export function deleteTestSiteData(): void {
  rmSync(join(root, '.data', 'e2e'), { recursive: true, force: true })
}

/** The counts in a Vitest JSON report. */
export function countVitest(report: string): Count {
  const { numPassedTests, numPendingTests, numTodoTests } = JSON.parse(report)
  const tests = resultsIn(report)
  return {
    passed: numPassedTests,
    failed: tests.filter(hasFailed).length,
    skipped: numPendingTests + numTodoTests,
    tests,
  }
}

/** The counts in a Playwright JSON report. */
export function countPlaywright(report: string): Count {
  const { expected, unexpected, flaky, skipped } = JSON.parse(report).stats
  return {
    passed: expected + flaky,
    failed: unexpected,
    skipped,
    tests: resultsIn(report),
    orders: workerOrdersIn(report),
  }
}

/** The last line of a test run. */
export function lastLine({ passed, failed, skipped }: Count): string {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
}

function freshFile(name: string): string {
  const file = results(name)
  mkdirSync(join(root, dirname(file)), { recursive: true })
  rmSync(join(root, file), { force: true })
  return file
}

function countAsOneTest({ code, output }: { code: number; output: string }): Count {
  if (code !== 0) console.log(output.trim())
  return { passed: code === 0 ? 1 : 0, failed: code === 0 ? 0 : 1, skipped: 0 }
}

/** A suite that exits with an error or without running a test has failed, whatever its report says. */
function countOrFail(code: number, read: () => Count): Count {
  let count: Count = { passed: 0, failed: 0, skipped: 0 }
  try {
    count = read()
  } catch {
    console.log('The suite left no report.')
  }
  const silent = code !== 0 || count.passed + count.failed === 0
  return silent && count.failed === 0 ? { ...count, failed: 1 } : count
}
