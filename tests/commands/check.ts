import { parseArgs } from 'node:util'
import { root } from '#lib/cli/command/data-folder'
import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { ensurePrismaClient } from '#lib/cli/serve/build'
import { readSources } from '#tests/architecture/files'
import { type CheckPlan, planCheck, planWholeCheck } from '#tests/commands/testing/check-plan'
import { runFiles } from '#tests/commands/testing/files'
import { incrementalTypes, lint, lintFiles, types, vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary, type Tally } from '#tests/commands/testing/tally'
import { translations } from '#tests/commands/testing/translations'
import { uncommittedFiles } from '#tests/commands/testing/uncommitted'

// npm run check: types, lint and unit tests, before every commit. With uncommitted changes, it checks only what they affect,
// unless it gets `--all`. `npm run check -- FILE...` runs only these test files.

await runCommand(async (lifecycle) => {
  const { values, positionals: files } = parseArgs({ allowPositionals: true, options: { all: { type: 'boolean' } } })
  if (values.all && files.length > 0) throw new Refusal('Give either --all or test files, but not both.')
  clearSiteSettings()

  const tally = newTally()
  if (files.length > 0) await runFiles(lifecycle, tally, { files })
  else if (values.all) await runChecks(lifecycle, tally, planWholeCheck(readSources()))
  else await runChecks(lifecycle, tally, planCheck(uncommittedFiles(root), readSources()))
  process.exitCode = printSummary(tally) ? 0 : 1
})

async function runChecks(lifecycle: Lifecycle, tally: Tally, plan: CheckPlan): Promise<void> {
  const { changed, unitFiles, intro, leftOut } = plan
  printStep(intro)
  await lifecycle.open(ensurePrismaClient)

  const [typed] = await lifecycle.open(() =>
    Promise.all([
      tally.run('types', changed ? incrementalTypes : types),
      tally.run('lint', changed ? () => lintFiles(changed) : lint),
    ]),
  )

  await tally.run('translations', translations)

  // Unit tests run only if the types are right, because their failures would bury the type errors.
  const unit = () => vitest('files', { files: unitFiles })
  if (typed.failed === 0) await lifecycle.open(() => tally.run('unit and architecture', unit))
  else printStep('unit and architecture: not run, fix the types first')

  console.log(`\nLeft out:\n${leftOut.map((line) => `  ${line}`).join('\n')}`)
}
