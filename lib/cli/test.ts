import { ensureClient } from './serve/build.ts'
import { advisories } from './testing/advisories.ts'
import { lint, types } from './testing/suites.ts'
import { runTier } from './testing/tier.ts'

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
