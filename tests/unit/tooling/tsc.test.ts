import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { runTscIncrementally } from '#tests/commands/testing/tsc'

let project: string

const write = (name: string, text: string) => writeFileSync(join(project, name), text)
const errorInCaller = { output: expect.stringMatching(/caller\.ts.*Expected 1 arguments/) }

beforeEach(async () => {
  project = mkdtempSync(join(tmpdir(), 'quorum-tsc-'))
  const compilerOptions = { incremental: true, isolatedModules: true, noEmit: true, skipLibCheck: true, lib: ['es5'] }
  write('tsconfig.json', JSON.stringify({ compilerOptions }))
  write('routes.d.ts', "type Route = '/'")
  write('vote.ts', 'export function vote() {}')
  write('caller.ts', "import { vote } from './vote'\nvote()")

  expect(await runTscIncrementally(project)).toEqual({ code: 0, output: '' })
  write('vote.ts', 'export function vote(topic: string) {}')
})

afterEach(() => rmSync(project, { recursive: true }))

it('finds the error that a change causes in an unchanged file, until it is fixed', async () => {
  expect(await runTscIncrementally(project)).toMatchObject(errorInCaller)

  write('vote.ts', 'export function vote(topic?: string) {}')
  expect(await runTscIncrementally(project)).toEqual({ code: 0, output: '' })
})

it('finds it also if global declarations have changed', async () => {
  write('routes.d.ts', "type Route = '/' | '/new'")

  expect(await runTscIncrementally(project)).toMatchObject(errorInCaller)
})
