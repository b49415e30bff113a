import { printStep } from '#lib/cli/command/steps'
import { environmentNames } from '#lib/env'
import { commandsToRepeat, failures, hasFailed, type Result, skips } from '#tests/commands/testing/results'
import { type Count, lastLine } from '#tests/commands/testing/suites'

type NamedCount = Count & { name: string }

/** Runs suites and adds up their results. */
export type Tally = {
  run(name: string, suite: () => Promise<Count>): Promise<Count>
  sum(): Count
  results(): Result[]
  suites(): NamedCount[]
}

/** Creates an empty tally. A suite that throws counts as one failure, and the others continue. */
export function newTally(): Tally {
  const counts: NamedCount[] = []
  const results: Result[] = []
  const add = (key: 'passed' | 'failed' | 'skipped') => counts.reduce((total, count) => total + count[key], 0)
  return {
    run: async (name, suite) => {
      const count = await suite().catch((error: unknown): Count => {
        console.log(error instanceof Error ? error.message : error)
        return { passed: 0, failed: 1, skipped: 0 }
      })
      const { failed, tests = [] } = count
      counts.push({ ...count, name })
      results.push(...tests)
      if (failed > 0 && !tests.some(hasFailed)) results.push({ name, ms: 0, error: 'See its output above.' })
      printStep(`${name}: ${lastLine(count)}`)
      return count
    },
    sum: () => ({ passed: add('passed'), failed: add('failed'), skipped: add('skipped') }),
    results: () => results,
    suites: () => counts,
  }
}

/**
 * Prints the skipped and failed tests again, because the suites' own reports are thousands of lines up, and then the
 * total. Returns true if at least one test ran and none failed.
 */
export function printSummary(tally: Tally): boolean {
  const sum = tally.sum()

  for (const suite of tally.suites()) printOrdersIfFailed(suite)
  if (sum.skipped > 0) console.log(`\nSkipped:\n${skips(tally.results()).join('\n')}`)
  if (sum.failed > 0) console.log(`\nFailed:\n${failures(tally.results()).join('\n')}`)
  for (const { warning } of tally.suites()) if (warning) console.log(`\n${warningLineOf(warning, process.env)}`)
  console.log(`\n${lastLine(sum)}`)

  return sum.failed === 0 && sum.passed > 0
}

/** GitHub shows a line in its own form on the pull request, although the job passes. */
export function warningLineOf(warning: string, { GITHUB_ACTIONS }: Record<string, string | undefined>): string {
  return GITHUB_ACTIONS === 'true' ? `::warning::${warning}` : `Warning: ${warning}`
}

/** A failure may come from an earlier file of the same worker. */
function printOrdersIfFailed({ name, files = [], tests = [] }: NamedCount): void {
  const commands = commandsToRepeat(files, tests)
  if (commands.length > 0)
    console.log(`\nThe files that shared a worker with a failure (${name}):\n${commands.join('\n')}`)
}

/** Removes the settings of a local site from the environment, because tests bring their own. */
export function clearSiteSettings(): void {
  for (const name of environmentNames) delete process.env[name]
}
