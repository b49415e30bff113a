import { ensurePrismaClient } from '#lib/cli/serve/build'
import { advisories } from '#tests/commands/testing/advisories'
import { lint, types } from '#tests/commands/testing/suites'
import { runTier } from '#tests/commands/testing/tier'
import { translations } from '#tests/commands/testing/translations'

// npm test: types, lint, the quick unit and integration tests, and the main paths in a browser.

await runTier('quick', async ({ tally, project, browser }) => {
  await Promise.all([ensurePrismaClient(), tally.run('advisories', advisories)])
  // Types are checked before the build starts, because the build rewrites Next's type files.
  await tally.run('types', types)
  // Browser tests mostly wait, so they run in parallel with lint and unit tests. Only their progress is shown.
  const browsers = tally.run('main paths in a browser', browser)
  await tally.run('lint', lint)
  await tally.run('translations', translations)
  await tally.run('unit and architecture', project('unit'))
  await browsers
  // Integration tests keep all cores busy. Beside the browsers, many of their files would be reported as too long.
  await tally.run('integration', project('integration'))
})
