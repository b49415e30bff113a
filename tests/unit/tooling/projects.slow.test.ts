import { execFile } from 'node:child_process'
import { globSync } from 'node:fs'
import { relative } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'

// @not-in-check because Playwright loads every browser test to list it.

async function outputOf(tool: string, args: string[], variables = {}): Promise<string> {
  const options = { env: { ...process.env, ...variables }, maxBuffer: 1e8 }
  return (await promisify(execFile)(process.execPath, [`node_modules/.bin/${tool}`, ...args], options)).stdout
}

/** Has a file once for each project that runs it. */
async function listVitestFiles(): Promise<string[]> {
  const listed: { file: string }[] = JSON.parse(await outputOf('vitest', ['list', '--filesOnly', '--json']))
  return listed.map(({ file }) => relative('.', file))
}

/** The same for both tiers of browser tests. */
async function listPlaywrightFiles(): Promise<string[]> {
  const listOf = (tier: string) =>
    outputOf('playwright', ['test', '--list', '--reporter=list'], { QUORUM_E2E_TIER: tier })
  const tests = ((await listOf('quick')) + (await listOf('slow'))).matchAll(/^ +\[\w+\] › (\S+?):/gm)
  const byProjectAndFile = new Map([...tests].map(([projectAndFile, file]) => [projectAndFile, `tests/e2e/${file}`]))
  return [...byProjectAndFile.values()]
}

it('runs every test file in exactly one project', async () => {
  const files = globSync('{,{app,components,lib,prisma,tests}/**/}*.{test,spec}.{ts,tsx,mts,js,jsx,mjs}')
  const listed = [...(await listVitestFiles()), ...(await listPlaywrightFiles())]

  expect(listed.sort()).toEqual(files.sort())
})
