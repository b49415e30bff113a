import { parseArgs } from 'node:util'
import { Refusal } from '#lib/cli/command/refusal'
import { runCommand } from '#lib/cli/command/steps'
import { ensureBuild } from '#lib/cli/serve/build'
import { ensureChromium } from '#tests/commands/testing/browser'
import { fakeTimeEnvOfDate } from '#tests/commands/testing/clock'
import { inOrderEnv, runFiles } from '#tests/commands/testing/files'
import { type Count, deleteTestSiteData, playwright, type SuiteOptions, vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary, type Tally } from '#tests/commands/testing/tally'
import { reportFileTimes } from '#tests/commands/testing/times'
import type { Tier } from '#tests/support/runner/tiers'

/** The suites of a run. `browser` waits for the production build. */
export type Suites = { tally: Tally; projects(names: string[]): Promise<Count>; browser(): Promise<Count> }

const options = { date: { type: 'string' }, shard: { type: 'string' }, 'in-order': { type: 'boolean' } } as const

/**
 * Runs one of the two tiers of tests, to the end even after failures, and prints the total. With `-- FILE...` it runs only
 * these files. With `-- --date 2028-02-29` the tests, their sites and databases run on that date. With `--in-order`
 * the files run in one worker, in the given order. Only the slow tier takes `--shard 1/4`, which both runners get.
 */
export function runTier(tier: Tier, run: (suites: Suites) => Promise<void>): Promise<void> {
  return runCommand(async (lifecycle) => {
    const { values, positionals: files } = parseArgs({ allowPositionals: true, options })
    if (values.shard !== undefined && files.length > 0) throw new Refusal('Name either files or --shard, not both.')

    const order = values['in-order'] ? inOrderEnv(files) : {}
    const env = { ...order, ...(await fakeTimeEnvOfDate(values.date)) }
    clearSiteSettings()

    const tally = newTally()
    if (files.length > 0) await runFiles(lifecycle, tally, { files, env })
    else {
      deleteTestSiteData()
      await lifecycle.open(() => run(suitesOf(tier, tally, { env, shard: values.shard })))
      deleteTestSiteData()
      const times = tally.suites().flatMap((suite) => suite.files ?? [])
      reportFileTimes(times, `tests/.results/times-${tier}.txt`)
    }
    process.exitCode = printSummary(tally) ? 0 : 1
  })
}

function suitesOf(tier: Tier, tally: Tally, { env, shard }: SuiteOptions): Suites {
  // Chromium is installed, if needed, while the first suites run.
  const chromium = ensureChromium()
  chromium.catch(() => {})

  const browser = async () => {
    await ensureBuild()
    return playwright(await chromium, { env: { ...env, QUORUM_E2E_TIER: tier }, shard })
  }
  return { tally, browser, projects: (projects) => vitest(tier, { projects, env, shard }) }
}
