import { ensureBuild } from '#lib/cli/serve/build'
import { runCommand } from '#lib/cli/steps'
import { ensureChromium } from '#tests/commands/testing/browser'
import { fakeTimeEnvFromArgs } from '#tests/commands/testing/clock'
import { slowest } from '#tests/commands/testing/results'
import { type Count, deleteTestSiteData, type Project, playwright, vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary, type Tally } from '#tests/commands/testing/tally'

/** The suites of a run. Those that need the production build wait for it. */
type Suites = { tally: Tally; project(name: Project): () => Promise<Count>; browser(): Promise<Count> }

/**
 * Runs one of the two tiers of tests, to the end even after failures, and prints the total. With `-- --date 2028-02-29` the
 * tests, their sites and databases run on that date.
 */
export function runTier(tier: 'main' | 'slow', run: (suites: Suites) => Promise<void>): Promise<void> {
  return runCommand(async (lifecycle) => {
    const env = await fakeTimeEnvFromArgs(process.argv.slice(2))
    clearSiteSettings()
    deleteTestSiteData()
    const tally = newTally()
    // Chromium is installed, if needed, while the first suites run.
    const chromium = ensureChromium()
    chromium.catch(() => {})
    const project = (name: Project) => async () => {
      if (name !== 'unit' && name !== 'integration') await ensureBuild()
      return vitest(name, { env, later: true })
    }
    const browser = async () => {
      await ensureBuild()
      return playwright(await chromium, { env: { ...env, QUORUM_E2E_TIER: tier } })
    }
    await lifecycle.open(() => run({ tally, project, browser }))
    deleteTestSiteData()
    console.log(`\nThe slowest tests:\n${slowest(tally.results()).join('\n')}`)
    process.exitCode = printSummary(tally) ? 0 : 1
  })
}
