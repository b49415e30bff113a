import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { advisories } from '#tests/commands/testing/advisories'
import { lint, types } from '#tests/commands/testing/suites'
import { runTier } from '#tests/commands/testing/tier'
import { translations } from '#tests/commands/testing/translations'

// npm test: types, lint, the quick unit and integration tests, and the tour in a browser.

await runTier('quick', async ({ tally, projects, browser }) => {
  await Promise.all([ensurePrismaClient(), tally.run('advisories', advisories)])
  // Types are checked before the build starts, because the build rewrites Next's type files.
  await Promise.all([tally.run('types', types), tally.run('lint', lint)])

  // The build keeps the cores busy. The tour often waits, so the other tests run beside it, even if the build has failed.
  const built = ensureBuild()
  await Promise.allSettled([built, tally.run('translations', translations)])
  await Promise.all([
    tally.run('the tour in a browser', () => built.then(browser)),
    tally.run('unit, architecture and integration', () => projects('quick')),
  ])
})
