import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { currentBuildFolder } from '#lib/cli/serve/build'
import { commandLineOfSite, environmentOfSite } from '#tests/own-sites/support/command-line'
import { runningClone } from '#tests/own-sites/support/running-clone'
import { untilAnswers } from '#tests/support/sites/answers'
import { copySample } from '#tests/support/sites/seeded-folder'

// Runs `npm start` while a site is running, in a separate clone. Its builds are copies, which saves a minute each; real
// builds are covered by the other tests of this folder.

/** The pause between two requests. Without one, they take more of the machine than the upgrade. */
const ASK_MS = 100

let clone: Awaited<ReturnType<typeof runningClone>>
let site: ChildProcess

beforeAll(async () => {
  clone = await runningClone()
  await copySample(join(clone.folder, '.data', 'local'))
  site = clone.start('ignore')
  await untilAnswers(site, clone.url)
})

afterAll(async () => {
  if (site?.exitCode === null) {
    const gone = once(site, 'exit')
    site.kill('SIGTERM')
    await gone
  }
  await clone?.remove()
})

/** The status of a page on a new connection, or the code of the error. */
async function answer(): Promise<string> {
  try {
    const got = await fetch(`${clone.url}/about`, { headers: { connection: 'close' } })
    await got.text()
    return String(got.status)
  } catch (error) {
    return String((error as { cause?: { code?: string } }).cause?.code ?? error)
  }
}

/** `gapMs`: the longest time in which every request failed. */
type Again = { code: number | null; said: string; answers: string[]; gapMs: number }

/** Runs `npm start` again, and requests a page during the upgrade and twice after it. */
async function startAgain(): Promise<Again> {
  const child = clone.start('pipe')
  let said = ''
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (part) => (said += part))
  let running = true
  child.on('close', () => (running = false))
  const answers: string[] = []
  let gapMs = 0
  let failing: number | null = null
  const ask = async () => {
    const asked = performance.now()
    const got = await answer()
    answers.push(got)
    failing = got === '200' ? null : (failing ?? asked)
    if (failing !== null) gapMs = Math.max(gapMs, performance.now() - failing)
  }
  while (running) {
    await ask()
    await wait(ASK_MS)
  }
  await ask()
  await ask()
  return { code: child.exitCode, said, answers, gapMs }
}

const change = (path: string, how: (text: string) => string) => {
  const file = join(clone.folder, path)
  const before = readFileSync(file, 'utf8')
  writeFileSync(file, how(before))
  return () => writeFileSync(file, before)
}

test('starts the site with a small young generation, and settings for malloc', async () => {
  await expect.poll(() => commandLineOfSite(clone)).toContain('--max-semi-space-size=16')
  expect(environmentOfSite(clone)).toContain('MALLOC_ARENA_MAX=2')
})

test('npm start again: keeps the site if nothing changed or the build fails', async () => {
  const first = clone.noted()
  expect(first?.build).toBe(currentBuildFolder())
  const same = await startAgain()
  expect(same).toMatchObject({ code: 0, said: expect.stringContaining('nothing has changed since') })
  expect(new Set(same.answers)).toEqual(new Set(['200']))

  const undo = change('lib/text/schemas.ts', (text) => `${text}// This does not build.\n`)
  const failed = await startAgain()
  undo()
  expect(failed).toMatchObject({ code: 1, said: expect.stringContaining('The production build failed.') })
  expect(new Set(failed.answers)).toEqual(new Set(['200']))
  expect(clone.noted()).toEqual(first)
})

test('npm start again: keeps the site if its successor crashes, and reports it; the next one takes over', async () => {
  const first = clone.noted()
  const before = await (await fetch(`${clone.url}/`)).text()
  const [file = ''] = before.match(/\/_next\/static\/[^"'\\]+\.css/) ?? []
  // The file is no source, so both successors run the same new build.
  const curse = join(clone.folder, '.data', 'curse')
  writeFileSync(curse, '')
  const dies = `if (process.env.QUORUM_SUCCEEDS && existsSync('${curse}')) process.exit(1)`
  change('lib/cli/start.ts', (text) => `import { existsSync } from 'node:fs'\n${dies}\n${text}`)
  const died = await startAgain()
  expect(died).toMatchObject({ code: 1, said: expect.stringContaining('The old version is still running.') })
  expect(new Set(died.answers)).toEqual(new Set(['200']))
  expect(clone.noted()).toEqual(first)

  rmSync(curse)
  const passed = await startAgain()
  expect(passed, passed.said).toMatchObject({ code: 0, said: expect.stringContaining('the new version is running') })
  // The only errors allowed: no process is listening for a moment, or a connection is closed by the old one.
  const fine = ['200', 'ECONNREFUSED', 'ECONNRESET', 'UND_ERR_SOCKET']
  expect(passed.answers.filter((one) => !fine.includes(one))).toEqual([])
  // A start takes several seconds, so the old site answered during it.
  expect(passed.gapMs).toBeLessThan(2_000)
  const second = clone.noted()
  expect(second?.build).not.toBe(first?.build)
  expect(second?.signature).not.toBe(first?.signature)
  expect(site.exitCode).toBeNull()
  // The new build lacks this file, but pages opened before the upgrade still request it.
  expect(existsSync(join(clone.folder, second?.build ?? '', file.replace('/_next/', '')))).toBe(false)
  expect((await fetch(clone.url + file)).status).toBe(200)
})
