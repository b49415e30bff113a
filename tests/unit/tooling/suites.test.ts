import { resolve } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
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

it('adds up the times of a browser file’s tests', () => {
  const spec = (file: string, duration: number) => ({ file, tests: [{ results: [{ duration }] }] })
  const specs = [spec('a.spec.ts', 5), spec('b.spec.ts', 2), spec('a.spec.ts', 1)]

  expect(countPlaywright(JSON.stringify({ stats: {}, suites: [{ suites: [{ specs }] }] })).files).toEqual([
    { file: 'tests/e2e/a.spec.ts', ms: 6 },
    { file: 'tests/e2e/b.spec.ts', ms: 2 },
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

it('prints a failed file, with those that came before it in its worker, as a command', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  const workers = {
    'c.test.ts': '1',
    'b.test.ts': '2',
    'tests/unit/a.test.ts': '1',
    'd.test.ts': '2',
    'e.test.ts': '1',
  }
  const files = Object.entries(workers).map(([file, worker]) => ({ file, worker, ms: 0 }))
  const tally = newTally()
  await tally.run('unit', async () => ({ ...countVitest(JSON.stringify(vitestReport)), files }))
  log.mockClear()

  printSummary(tally)

  expect(log.mock.calls[0]?.[0].split('\n')).toEqual([
    '',
    'The files that shared a worker with a failure (unit):',
    '  npm test -- --in-order c.test.ts tests/unit/a.test.ts',
  ])
})
