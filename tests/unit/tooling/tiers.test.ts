import { afterEach, expect, it, vi } from 'vitest'
import { readSources } from '#tests/architecture/files'
import { findTestFile } from '#tests/commands/testing/files'
import { newTally, printSummary } from '#tests/commands/testing/tally'
import { filesTooLong } from '#tests/commands/testing/too-long'
import { hasMark, tierOf } from '#tests/support/runner/tiers'

afterEach(() => vi.restoreAllMocks())

const took = (file: string, ...seconds: number[]) =>
  seconds.map((time) => ({ name: `tests/${file}: a test`, ms: time * 1000 }))

it.each([
  ['tests/integration/board/store/carry.slow.test.ts', 'slow'],
  ['tests/unit/a.slow.test.tsx', 'slow'],
  ['cafe.slow.spec.ts', 'slow'],
  ['tests/unit/slow.test.ts', 'quick'],
  ['slow-phone.spec.ts', 'quick'],
])('takes the tier from the name %s', (file, tier) => expect(tierOf(file)).toBe(tier))

it.each([
  ['tests/unit/lru.test.ts', 'tests/unit/lru.test.ts'],
  ['tests/e2e/evening/cafe.spec.ts', 'tests/e2e/evening/cafe.slow.spec.ts'],
  ['votes.test.ts', 'votes.test.ts'],
])('runs %s as %s', (name, file) => expect(findTestFile(name)).toBe(file))

it('refuses to run a test file that is in neither tier', () => {
  expect(() => findTestFile('tests/unit/missing.test.ts')).toThrow('no test file tests/unit/missing.test.ts')
})

it('names the quick files whose tests together reach the limit of their kind, the longest first', () => {
  const tests = [
    ...took('integration/long.test.ts', 1, 1),
    ...took('integration/short.test.ts', 1.9),
    ...took('unit/long.test.ts', 4),
    ...took('unit/short.test.ts', 3.9),
    ...took('e2e/long.spec.ts', 61),
  ]

  expect(filesTooLong(tests)).toEqual([
    '  61.0 s  tests/e2e/long.spec.ts (limit: 60 s)',
    '   4.0 s  tests/unit/long.test.ts (limit: 4 s)',
    '   2.0 s  tests/integration/long.test.ts (limit: 2 s)',
  ])
})

it.each(['unit/a.slow.test.ts', 'site/a.test.ts', 'e2e/evening/tour.spec.ts'])('lets %s take long', (file) => {
  expect(filesTooLong(took(file, 600))).toEqual([])
})

it('names a long file at the end of a run, which still passes', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  const tally = newTally()
  await tally.run('unit', async () => ({ passed: 1, failed: 0, skipped: 0, tests: took('unit/long.test.ts', 9) }))

  expect(printSummary(tally)).toBe(true)
  expect(log.mock.calls.join()).toMatch(/add \.slow to their names:\n +9\.0 s {2}tests\/unit\/long\.test\.ts/)
})

it('has marks that agree with the names of their files', () => {
  const sources = readSources()
  const tiersWith = (mark: Parameters<typeof hasMark>[1]) =>
    new Set(sources.filter(({ text }) => hasMark(text, mark)).map(({ path }) => tierOf(path)))

  expect(tiersWith('essential')).toEqual(new Set(['quick']))
  expect(tiersWith('not-in-check')).toEqual(new Set(['slow']))
})
