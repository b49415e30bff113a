import { existsSync, statSync } from 'node:fs'
import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { Refusal } from '#lib/cli/command/refusal'
import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { ensureChromium } from '#tests/commands/testing/browser'
import { playwright, vitest } from '#tests/commands/testing/suites'
import type { Tally } from '#tests/commands/testing/tally'

const isBrowser = (file: string) => /(?:^|[\\/])e2e(?:[\\/]|$)|\.spec\.ts$/.test(file)
const needsBuild = (file: string) => /(?:^|tests[\\/])(?:own-sites|site|journey|browsers)(?:[\\/]|$)/.test(file)
const nameOf = (group: string[]) => (group.length === 1 ? (group[0] ?? '') : `${group.length} files`)

/**
 * The environment in which one worker runs these files in this order. Playwright keeps its own order, which is fixed.
 * @throws Refusal unless all are files
 */
export function inOrderEnv(files: string[]): Record<string, string> {
  if (files.length === 0) throw new Refusal('Name the files after --in-order, as a failed run prints them.')

  const other = files.find((file) => !statSync(file, { throwIfNoEntry: false })?.isFile())
  if (other !== undefined) throw new Refusal(`--in-order takes the paths of test files, and ${other} is none.`)

  return { QUORUM_TEST_WORKERS: '1', QUORUM_TEST_ORDER: JSON.stringify(files) }
}

/**
 * The path of a test file, whose `.slow` or `.dom` may be left out. Anything else, such as a folder or a part of a name, stays as
 * it is.
 * @throws Refusal for a missing file, which the runners would pass over if another file exists
 */
export function findTestFile(name: string): string {
  if (!/^(?:\.\/)?tests\/.*\.tsx?$/.test(name) || existsSync(name)) return name

  const found = ['.slow$&', '.dom$&'].map((suffix) => name.replace(/\.test\.tsx?$/, suffix)).find(existsSync)
  if (!found) throw new Refusal(`There is no test file ${name}.`)
  return found
}

/** Runs only these test files, of any kind. For those that need a site, it builds and starts one. */
export async function runFiles(
  lifecycle: Lifecycle,
  tally: Tally,
  { files, env = {} }: { files: string[]; env?: Record<string, string> },
): Promise<void> {
  const found = files.map(findTestFile)
  const browser = found.filter(isBrowser)
  const other = found.filter((file) => !isBrowser(file))

  await lifecycle.open(ensurePrismaClient)
  if (other.some(needsBuild)) await lifecycle.open(ensureBuild)

  if (other.length > 0)
    await lifecycle.open(() => tally.run(nameOf(other), () => vitest('files', { files: other, env })))

  if (browser.length > 0)
    await lifecycle.open(() =>
      tally.run(nameOf(browser), async () => {
        await ensureBuild()
        return playwright(await ensureChromium(), { files: browser, env })
      }),
    )
}
