import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { printStep, runCommand } from '#lib/cli/steps'
import { ensureChromium } from '#tests/commands/testing/browser'
import { lint, playwright, types, vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary } from '#tests/commands/testing/tally'

// npm run check: types, lint and unit tests, before every commit. `npm run check -- FILE...` runs only these test files,
// with the right Node; for those that need a site it builds and starts one.

const files = process.argv.slice(2)
const isBrowser = (file: string) => /(?:^|[\\/])e2e(?:[\\/]|$)|\.spec\.ts$/.test(file)
const needsBuild = (file: string) => /(?:^|tests[\\/])(?:own-sites|site|journey|browsers)(?:[\\/]|$)/.test(file)
const groups = { browser: files.filter(isBrowser), other: files.filter((file) => !isBrowser(file)) }
const nameOf = (group: string[]) => (group.length === 1 ? (group[0] ?? '') : `${group.length} files`)

await runCommand(async (lifecycle) => {
  clearSiteSettings()
  await lifecycle.open(ensurePrismaClient)
  const tally = newTally()
  if (files.length === 0) {
    const [typed] = await lifecycle.open(() => Promise.all([tally.run('types', types), tally.run('lint', lint)]))
    // Unit tests run only if the types are right, because their failures would bury the type errors.
    if (typed.failed === 0) await lifecycle.open(() => tally.run('unit and architecture', () => vitest('unit')))
    else printStep('unit and architecture: not run, fix the types first')
  }
  const { browser, other } = groups
  if (other.some(needsBuild)) await lifecycle.open(ensureBuild)
  if (other.length > 0) await lifecycle.open(() => tally.run(nameOf(other), () => vitest(undefined, { files: other })))
  if (browser.length > 0)
    await lifecycle.open(() =>
      tally.run(nameOf(browser), async () => {
        await ensureBuild()
        return playwright(await ensureChromium(), { files: browser })
      }),
    )
  process.exitCode = printSummary(tally) ? 0 : 1
})
