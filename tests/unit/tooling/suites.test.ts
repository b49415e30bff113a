import { resolve } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { resultsIn, slowest } from '#tests/commands/testing/results'
import { countPlaywright, countVitest, lastLine } from '#tests/commands/testing/suites'
import { newTally, printSummary } from '#tests/commands/testing/tally'

afterEach(() => vi.restoreAllMocks())

const failedFile = {
  name: resolve('tests/unit/a.test.ts'),
  status: 'failed',
  assertionResults: [
    { fullName: 'counts', status: 'passed' },
    { fullName: 'proxies', status: 'skipped', meta: { skipped: 'needs nginx' } },
    { fullName: 'buffers', status: 'skipped', meta: { skipped: 'needs nginx' } },
    { fullName: 'closes', status: 'skipped', meta: {} },
    {
      fullName: 'votes',
      status: 'failed',
      failureMessages: ['AssertionError: expected 1 to be 2\n    at node_modules/vitest/run.js:1\n    at a.test.ts:7'],
    },
  ],
}
const vitestReport = { numPassedTests: 4, numPendingTests: 2, numTodoTests: 1, testResults: [failedFile] }

it('reads a Vitest report', () => {
  expect(countVitest(JSON.stringify(vitestReport))).toMatchObject({ passed: 4, failed: 1, skipped: 3 })
})

it('counts a file that could not be loaded as a failure', () => {
  const testResults = [failedFile, { name: resolve('b.test.ts'), status: 'failed', assertionResults: [] }]
  expect(countVitest(JSON.stringify({ ...vitestReport, testResults })).failed).toBe(2)
})

it('reads a Playwright report', () => {
  const report = JSON.stringify({ stats: { expected: 5, unexpected: 1, flaky: 1, skipped: 2 }, suites: [] })
  expect(countPlaywright(report)).toMatchObject({ passed: 6, failed: 1, skipped: 2 })
})

it('lists the slowest tests of all suites', () => {
  const assertionResults = [
    { fullName: 'votes', duration: 1_500 },
    { fullName: 'waits', duration: null },
  ]
  const unit = { ...vitestReport, testResults: [{ name: resolve('tests/unit/a.test.ts'), assertionResults }] }
  const spec = { title: 'a visitor', file: 'rsvp.spec.ts', tests: [{ results: [{ duration: 20_000 }] }] }
  const browser = { suites: [{ suites: [{ specs: [spec] }] }] }
  const times = [unit, browser].flatMap((report) => resultsIn(JSON.stringify(report)))
  expect(slowest(times, 2)).toEqual([
    '  20.0 s  tests/e2e/rsvp.spec.ts: a visitor',
    '   1.5 s  tests/unit/a.test.ts: votes',
  ])
})

it('ends with the reasons for skips and each failed test with its error, and names a suite that failed outside its tests', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  const unloaded = { name: resolve('b.test.ts'), status: 'failed', message: 'No such module', assertionResults: [] }
  const results = [{ duration: 1, errors: [{ message: '\u001b[31mNot visible\u001b[39m\n\nLocator: RSVP' }] }]
  const specs = [
    { title: 'a visitor', file: 'rsvp.spec.ts', ok: false, tests: [{ results }] },
    { title: 'a member', file: 'rsvp.spec.ts', ok: true, tests: [{ results: [{ duration: 1, status: 'passed' }] }] },
  ]
  const browser = { stats: { expected: 1, unexpected: 1, flaky: 0, skipped: 0 }, suites: [{ specs }] }
  const tally = newTally()
  await tally.run('unit', async () =>
    countVitest(JSON.stringify({ ...vitestReport, testResults: [failedFile, unloaded] })),
  )
  await tally.run('browser', async () => countPlaywright(JSON.stringify(browser)))
  await tally.run('lint', async () => ({ passed: 0, failed: 1, skipped: 0 }))
  log.mockClear()
  expect(printSummary(tally)).toBe(false)
  expect(log.mock.calls.join('\n').split('\n')).toEqual([
    '',
    'Skipped:',
    '  needs nginx',
    '      2 in tests/unit/a.test.ts',
    '  not reached, because its setup or an earlier test failed',
    '      1 in tests/unit/a.test.ts',
    '',
    'Failed:',
    '  tests/unit/a.test.ts: votes',
    '      AssertionError: expected 1 to be 2',
    '      at a.test.ts:7',
    '  b.test.ts',
    '      No such module',
    '  tests/e2e/rsvp.spec.ts: a visitor',
    '      Not visible',
    '      Locator: RSVP',
    '  lint',
    '      See its output above.',
    '',
    '5 passed, 4 failed, 3 skipped',
  ])
})

it('mentions skipped tests only if there are any', () => {
  expect(lastLine({ passed: 3, failed: 0, skipped: 0 })).toBe('3 passed, 0 failed')
  expect(lastLine({ passed: 3, failed: 1, skipped: 2 })).toBe('3 passed, 1 failed, 2 skipped')
})

it('continues after a suite that crashes, and counts it as failed', async () => {
  vi.spyOn(console, 'log').mockImplementation(() => undefined)
  const tally = newTally()
  await tally.run('broken', () => Promise.reject(new Error('no browser')))
  await tally.run('fine', async () => ({ passed: 2, failed: 0, skipped: 1 }))
  expect(tally.sum()).toEqual({ passed: 2, failed: 1, skipped: 1 })
})

it('prints each worker’s files of a failed suite as a command, and none of a suite that passed', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  const orders = [['c.test.ts', 'tests/unit/a.test.ts'], ['b.test.ts']]
  const tally = newTally()
  await tally.run('unit', async () => ({ ...countVitest(JSON.stringify(vitestReport)), orders }))
  await tally.run('integration', async () => ({
    passed: 2,
    failed: 0,
    skipped: 0,
    orders: [['d.test.ts', 'e.test.ts']],
  }))
  log.mockClear()

  printSummary(tally)

  expect(log.mock.calls[0]?.[0].split('\n')).toEqual([
    '',
    'Each worker’s files in order (unit):',
    '  worker 1, which had a failure:',
    '      npm test -- --in-order c.test.ts tests/unit/a.test.ts',
    '  worker 2:',
    '      npm test -- --in-order b.test.ts',
  ])
  expect(log.mock.calls.join()).not.toContain('d.test.ts')
})

it('reads each worker’s files from a Playwright report', () => {
  const spec = (file: string, parallelIndex: number, second: number) => ({
    file,
    tests: [{ results: [{ parallelIndex, startTime: `2027-01-01T00:00:0${second}Z` }] }],
  })
  const specs = [spec('a.spec.ts', 0, 5), spec('b.spec.ts', 1, 2), spec('c.spec.ts', 0, 1), spec('c.spec.ts', 0, 3)]
  const report = JSON.stringify({
    stats: {},
    suites: [{ suites: [{ specs: [...specs, spec('skipped.spec.ts', -1, 0)] }] }],
  })

  expect(countPlaywright(report).orders).toEqual([
    ['tests/e2e/c.spec.ts', 'tests/e2e/a.spec.ts'],
    ['tests/e2e/b.spec.ts'],
  ])
})
