import { ensurePrismaClient } from '#lib/cli/serve/build'
import { advisories } from '#tests/commands/testing/advisories'
import { lint, quickProjects, types } from '#tests/commands/testing/suites'
import { runTier } from '#tests/commands/testing/tier'
import { translations } from '#tests/commands/testing/translations'

// npm test: types, lint, the quick unit and integration tests, and the main paths in a browser.

await runTier('quick', async ({ tally, projects, browser }) => {
  await Promise.all([ensurePrismaClient(), tally.run('advisories', advisories)])

  const inBrowser = async () => {
    // The build rewrites Next's type files, so it waits for their check.
    await tally.run('types', types)
    await tally.run('main paths in a browser', browser)
  }
  const withoutBuild = async () => {
    await tally.run('lint', lint)
    await tally.run('translations', translations)
    await tally.run('unit, architecture and integration', () => projects(quickProjects))
  }
  await Promise.all([inBrowser(), withoutBuild()])
})
