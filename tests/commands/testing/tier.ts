import { parseArgs } from 'node:util'
import { Refusal } from '#lib/cli/command/refusal'
import { runCommand } from '#lib/cli/command/steps'
import { ensureChromium } from '#tests/commands/testing/browser'
import { fakeTimeEnvOfDate } from '#tests/commands/testing/clock'
import { inOrderEnv, runFiles } from '#tests/commands/testing/files'
import {
  type Count,
  deleteTestSiteData,
  playwright,
  projectGroups,
  type SuiteOptions,
  vitest,
} from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary, type Tally } from '#tests/commands/testing/tally'
import { reportFileTimes } from '#tests/commands/testing/times'
import type { Tier } from '#tests/support/runner/tiers'

/** The suites of a run. Those with a site need the production build first. */
export type Suites = {
  tally: Tally
  projects(group: keyof typeof projectGroups): Promise<Count>
  browser(): Promise<Count>
}

const options = { date: { type: 'string' }, shard: { type: 'string' }, 'in-order': { type: 'boolean' } } as const

/**
 * Runs one of the two tiers of tests, to the end even after failures, and prints the total. With `-- FILE...` it runs only
 * these files. With `-- --date 2028-02-29` the tests, their sites and databases run on that date. With `--in-order`
 * the files run in one worker, in the given order. Only the slow tier takes `--shard 1/4`, which each runner gets.
 */
export function runTier(tier: Tier, run: (suites: Suites) => Promise<void>): Promise<void> {
  return runCommand(async (lifecycle) => {
    const { values, positionals: files } = parseArgs({ allowPositionals: true, options })
    if (values.shard !== undefined) checkShard(values.shard, files)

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

/** The runners would refuse a wrong shard only after the build. */
export function checkShard(shard: string, files: string[]): void {
  if (files.length > 0) throw new Refusal('Name either files or --shard, not both.')

  const [, part, parts] = /^([1-9]\d*)\/(\d+)$/.exec(shard) ?? []
  if (!(Number(part) <= Number(parts)))
    throw new Refusal(`--shard takes a part such as 1/4 or 4/4, not ${JSON.stringify(shard)}.`)
}

function suitesOf(tier: Tier, tally: Tally, { env, shard }: SuiteOptions): Suites {
  // Chromium is installed, if needed, while the first suites run.
  const chromium = ensureChromium()
  chromium.catch(() => {})

  return {
    tally,
    projects: (group) => vitest(group, { projects: projectGroups[group], env, shard }),
    browser: async () => playwright(await chromium, { env: { ...env, QUORUM_E2E_TIER: tier }, shard }),
  }
}
