import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { runCommand } from '#lib/cli/steps'
import { ensureOtherBrowsers } from '#tests/commands/testing/other-browsers'
import { vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary } from '#tests/commands/testing/tally'

// npm run test:browsers: plays a guest's path in WebKit and Firefox, on the production build.

await runCommand(async (stops) => {
  clearSiteSettings()
  await stops.open(ensureOtherBrowsers)
  await stops.open(ensurePrismaClient)
  await stops.open(ensureBuild)
  const tally = newTally()
  await stops.open(() => tally.run('WebKit and Firefox', () => vitest('browsers')))
  process.exitCode = printSummary(tally) ? 0 : 1
})
