import { runCommand } from '#lib/cli/command/steps'
import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { ensureOtherBrowsers } from '#tests/commands/testing/other-browsers'
import { vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary } from '#tests/commands/testing/tally'

// npm run test:browsers: plays a guest's path in WebKit and Firefox, and hidden tabs in Chromium, on the production build.

await runCommand(async (lifecycle) => {
  clearSiteSettings()
  await lifecycle.open(ensureOtherBrowsers)
  await lifecycle.open(ensurePrismaClient)
  await lifecycle.open(ensureBuild)
  const tally = newTally()
  await lifecycle.open(() =>
    tally.run('WebKit, Firefox and hidden tabs', () => vitest('browsers', { projects: ['browsers'] })),
  )
  process.exitCode = printSummary(tally) ? 0 : 1
})
