import { parseArgs } from 'node:util'
import { runCommand } from '#lib/cli/command/steps'
import { ensureBuild } from '#lib/cli/serve/build'
import { ensureChromium } from '#tests/commands/testing/browser'
import { fakeTimeEnvOfDate } from '#tests/commands/testing/clock'
import { inOrderEnv, runFiles } from '#tests/commands/testing/files'
import { chooseHalves, type Half } from '#tests/commands/testing/halves'
import { withProgress } from '#tests/commands/testing/progress'
import { slowest } from '#tests/commands/testing/results'
import { type Count, deleteTestSiteData, type Project, playwright, vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary, type Tally } from '#tests/commands/testing/tally'
import type { Tier } from '#tests/support/runner/tiers'

/** The suites of a run. Those that need the production build wait for it. */
export type Suites = { tally: Tally; project(name: Project): () => Promise<Count>; browser(): Promise<Count> }

const options = { date: { type: 'string' }, half: { type: 'string' }, 'in-order': { type: 'boolean' } } as const

/**
 * Runs one of the two tiers of tests, to the end even after failures, and prints the total. With `-- FILE...` it runs only
 * these files. With `-- --date 2028-02-29` the tests, their sites and databases run on that date. With `--in-order`
 * the files run in one worker, in the given order. Only the slow tier takes `--half`.
 */
export function runTier(tier: Tier, run: (suites: Suites, halves: Half[]) => Promise<void>): Promise<void> {
  return runCommand(async (lifecycle) => {
    const { values, positionals: files } = parseArgs({ allowPositionals: true, options })
    const halves = chooseHalves(values.half, files)
    const order = values['in-order'] ? inOrderEnv(files) : {}
    const env = { ...order, ...(await fakeTimeEnvOfDate(values.date)) }
    clearSiteSettings()

    const tally = newTally()
    if (files.length > 0) await runFiles(lifecycle, tally, { files, env })
    else {
      deleteTestSiteData()
      await lifecycle.open(() => run(suitesOf(tier, tally, env), halves))
      deleteTestSiteData()
      console.log(`\nThe slowest tests:\n${slowest(tally.results()).join('\n')}`)
    }
    process.exitCode = printSummary(tally) ? 0 : 1
  })
}

function suitesOf(tier: Tier, tally: Tally, env: Record<string, string>): Suites {
  // Chromium is installed, if needed, while the first suites run.
  const chromium = ensureChromium()
  chromium.catch(() => {})

  const project = (name: Project) => async () => {
    if (name !== 'unit' && name !== 'integration') await ensureBuild()
    return withProgress(name, (progress) => vitest(name, { env: { ...env, ...progress }, later: true }))
  }
  const browser = async () => {
    await ensureBuild()
    const path = await chromium
    return withProgress('browsers', (progress) =>
      playwright(path, { env: { ...env, ...progress, QUORUM_E2E_TIER: tier } }),
    )
  }
  return { tally, project, browser }
}
