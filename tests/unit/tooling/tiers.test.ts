import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { findTestFile } from '#tests/commands/testing/files'
import { projectGroups } from '#tests/commands/testing/suites'
import { checkShard } from '#tests/commands/testing/tier'
import { reportFileTimes } from '#tests/commands/testing/times'
import { quickBrowserFile, quickIntegrationFiles } from '#tests/support/runner/tiers'
import config from '../../../vitest.config.ts'

it('has every project in exactly one tier, unless another command runs it', () => {
  const projects = config.test?.projects as { test: { name: string } }[]
  const inOtherCommands = ['browsers', 'server']

  expect([...Object.values(projectGroups).flat(), ...inOtherCommands].sort()).toEqual(
    projects.map(({ test }) => test.name).sort(),
  )
})

it('names only files that exist as those of the quick tier', () => {
  expect([...quickIntegrationFiles, quickBrowserFile].filter((file) => !existsSync(file))).toEqual([])
})

it.each([
  ['tests/unit/lru.test.ts', 'tests/unit/lru.test.ts'],
  ['tests/unit/tooling/projects.test.ts', 'tests/unit/tooling/projects.slow.test.ts'],
  ['tests/unit/notes/adding-board-items.test.ts', 'tests/unit/notes/adding-board-items.dom.test.ts'],
  ['votes.test.ts', 'votes.test.ts'],
])('runs %s as %s', (name, file) => expect(findTestFile(name)).toBe(file))

it('refuses to run a test file that is in neither tier', () => {
  expect(() => findTestFile('tests/unit/missing.test.ts')).toThrow('no test file tests/unit/missing.test.ts')
})

it('takes a shard from the first to the last, but none with files', () => {
  for (const shard of ['1/4', '4/4', '9/10']) expect(() => checkShard(shard, [])).not.toThrow()
  for (const shard of ['5/4', '0/4', '1', 'x', '']) expect(() => checkShard(shard, [])).toThrow('such as 1/4')
  expect(() => checkShard('1/4', ['a.test.ts'])).toThrow('not both')
})

it('keeps the time of each file, and prints the slowest twenty', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorum-times-'))
  const path = join(folder.path, 'times.txt')
  const print = vi.spyOn(console, 'log').mockReturnValue()
  onTestFinished(() => print.mockRestore())
  const files = Array.from({ length: 25 }, (_, at) => ({ file: `${at}.test.ts`, ms: at * 1_500 }))

  reportFileTimes(files, path)

  const kept = readFileSync(path, 'utf8').trimEnd().split('\n')
  expect([kept.length, kept[0], kept.at(-1)]).toEqual([25, '  36.0 s  24.test.ts', '   0.0 s  0.test.ts'])
  expect(print.mock.calls.join().split('\n').slice(2)).toEqual(kept.slice(0, 20))
})
