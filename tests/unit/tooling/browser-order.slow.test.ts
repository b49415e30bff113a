import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { runTool } from '#lib/cli/command/run'
import { playwrightArgs } from '#tests/commands/testing/suites'

// @not-in-check because it starts Playwright three times.

// Runs Playwright itself, with our projects, on files that have the names of ours and need no browser.

/** Inside the clone, where the files find our packages. */
mkdirSync('tests/.results', { recursive: true })
const folder = mkdtempSync('tests/.results/browser-order-')
const stepsFile = join(folder, 'steps.txt')

const config = `import ours from '../../../playwright.config.ts'
  export default { projects: ours.projects, workers: 4, outputDir: 'output' }`

/** Each test lasts long enough that another worker's would overlap it. */
const failingTest = (name: string) => `import { appendFileSync } from 'node:fs'; import { test } from '@playwright/test'
  test('fails', async () => {
    appendFileSync('${stepsFile}', '${name} begins\\n')
    await new Promise((resolve) => setTimeout(resolve, 500))
    appendFileSync('${stepsFile}', '${name} ends\\n')
    throw new Error('on purpose')
  })`

const inOrder = ['events/rsvp', 'board/short-timeboxes', 'resources/mentions', 'log']
const oneByOne = (names: string[]) => names.flatMap((name) => [`${name} begins`, `${name} ends`])

beforeAll(() => {
  writeFileSync(join(folder, 'config.ts'), config)
  for (const name of inOrder) mkdirSync(dirname(join(folder, name)), { recursive: true })
  for (const name of inOrder) writeFileSync(join(folder, `${name}.spec.ts`), failingTest(name))
})

afterAll(() => rmSync(folder, { recursive: true }))

async function stepsOfRun(files: string[]): Promise<string[]> {
  writeFileSync(stepsFile, '')

  const args = [...playwrightArgs(files), `--config=${folder}/config.ts`]
  const { code, output } = await runTool('playwright', args, { env: { QUORUM_E2E_CHROMIUM: 'unused' } })
  expect([code, output]).toEqual([1, expect.stringContaining('on purpose')])

  return readFileSync(stepsFile, 'utf8').trim().split('\n')
}

it('runs the files that must be alone after the others, and then the log’s, whatever has failed', async () => {
  expect(await stepsOfRun([])).toEqual(oneByOne(inOrder))
})

it.each(['events/rsvp', 'resources/mentions'])('runs only %s if that file is named', async (name) => {
  expect(await stepsOfRun([`${name}.spec.ts`])).toEqual(oneByOne([name]))
})
