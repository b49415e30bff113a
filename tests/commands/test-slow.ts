import { printStep } from '#lib/cli/command/steps'
import { ensurePrismaClient } from '#lib/cli/serve/build'
import { runTier } from '#tests/commands/testing/tier'

// npm run test:slow: the tests that npm test leaves out.

await runTier('slow', async ({ tally, project, browser }) => {
  await ensurePrismaClient()

  // Browser tests often wait, and end with a single worker, so no other suite waits for them.
  const browsers = tally.run('other paths in a browser', browser)

  // These have one worker each, so two run at a time.
  await Promise.all([
    tally.run('with sites of their own', project('own-sites')),
    tally.run('over HTTP', project('site')).then(() => tally.run('journey', project('journey'))),
  ])

  await tally.run('slow unit tests', project('slow-unit'))
  await tally.run('slow integration tests', project('slow-integration'))
  // A suite that skips all its tests would count as failed.
  if (process.env.SAMPLES_DIR) await tally.run('imports of real files', project('samples'))
  else printStep('imports of real files: skipped, because SAMPLES_DIR is not set')

  await browsers
})
