import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { runTool } from '#lib/cli/command/run'
import { fileRunsOf, hasFailed, type Result, resultsIn } from '#tests/commands/testing/results'
import { runTscAnew, runTscIncrementally } from '#tests/commands/testing/tsc'
import type { FileRun } from '#tests/support/runner/file-order'

/** The result of a suite. A check that has no tests, such as lint, counts as one test. */
export type Count = {
  passed: number
  failed: number
  skipped: number
  tests?: Result[]
  files?: FileRun[]
  /** Shown at the end of the run, which it doesn't fail. */
  warning?: string
}

/** The projects of vitest.config.ts that one Vitest runs together. `npm test` has the first group, and `test:slow` the others. */
export const projectGroups = {
  quick: ['unit', 'quick-integration'],
  slow: ['integration', 'slow-unit', 'dom', 'samples'],
  sites: ['site', 'own-sites'],
}

/** What limits a suite, and the variables that it gets in addition. `shard` is a part such as 1/4. */
export type SuiteOptions = { files?: string[]; shard?: string | undefined; env?: Record<string, string> | undefined }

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

/** Runs Vitest: these projects, or these files of any project. Its reports are named after `name`. */
export async function vitest(
  name: string,
  { projects = [], files = [], shard, env }: SuiteOptions & { projects?: string[] },
): Promise<Count> {
  const [report, filesReport] = [freshFile(name), freshFile(`${name}-files`)]

  const chosen = [...projects.map((project) => `--project=${project}`), ...files, ...shardArgs(shard)]
  const reporters = ['default', 'json', './tests/support/runner/file-order.ts'].map((one) => `--reporter=${one}`)
  const { code } = await runTool('vitest', ['run', ...chosen, ...reporters, `--outputFile.json=${report}`], {
    show: true,
    env: { ...env, QUORUM_TEST_FILES_REPORT: filesReport },
  })

  return countOrFail(code, () => ({
    ...countVitest(readFileSync(report, 'utf8')),
    files: JSON.parse(readFileSync(filesReport, 'utf8')),
  }))
}

/** Runs Playwright with this Chromium against the production build: a tier's tests, or only these files. */
export async function playwright(chromium: string, { files = [], shard, env }: SuiteOptions): Promise<Count> {
  const report = freshFile('e2e')

  const { code } = await runTool('playwright', [...playwrightArgs(files), ...shardArgs(shard)], {
    show: true,
    // In a terminal, Playwright would write over the lines of Vitest, which runs beside it.
    env: { ...env, QUORUM_E2E_CHROMIUM: chromium, PLAYWRIGHT_FORCE_TTY: '0' },
  })

  return countOrFail(code, () => countPlaywright(readFileSync(report, 'utf8')))
}

const shardArgs = (shard: string | undefined) => (shard === undefined ? [] : [`--shard=${shard}`])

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
  const tests = resultsIn(report)
  return { passed: expected + flaky, failed: unexpected, skipped, tests, files: fileRunsOf(tests) }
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
