import { ensureClient } from '#lib/cli/serve/build'
import { advisories } from '#tests/commands/testing/advisories'
import { lint, types } from '#tests/commands/testing/suites'
import { runTier } from '#tests/commands/testing/tier'

// npm test: types, lint, unit and integration tests, a journey over HTTP, and the main paths in a browser.

await runTier('main', async ({ tally, project, browser }) => {
  await Promise.all([ensureClient(), tally.run('advisories', advisories)])
  // Before the build, which changes the files that name Next's types.
  await tally.run('types', types)
  // Side by side, because browser tests wait much. Their progress is shown.
  const browsers = tally.run('main paths in a browser', browser)
  await tally.run('lint', lint)
  await tally.run('unit and architecture', project('unit'))
  await tally.run('integration', project('integration'))
  await tally.run('journey', project('journey'))
  await browsers
})
