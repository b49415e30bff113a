import { expect, it, onTestFinished, vi } from 'vitest'
import { chooseHalves, halves } from '#tests/commands/testing/halves'
import { withProgress } from '#tests/commands/testing/progress'
import ProgressReporter from '#tests/support/runner/progress-reporter'
import config from '../../../vitest.config.ts'

it('has every suite in exactly one half, unless another command runs it', () => {
  const projects = config.test?.projects as { test: { name: string } }[]
  const inOtherCommands = ['unit', 'integration', 'browsers', 'server']
  const inHalves = Object.values(halves)
    .flat(2)
    .map(({ project }) => project)

  expect([...inHalves, ...inOtherCommands].sort()).toEqual(
    [...projects.map(({ test }) => test.name), 'playwright'].sort(),
  )
})

it('runs the named half, or all', () => {
  expect(chooseHalves('rest', [])).toEqual(['rest'])
  expect(chooseHalves(undefined, []).sort()).toEqual(Object.keys(halves))
})

it('refuses an unknown half, and a half together with files', () => {
  for (const name of ['browser', '', 'toString']) expect(() => chooseHalves(name, [])).toThrow('takes browsers or rest')
  expect(() => chooseHalves('rest', ['a.test.ts'])).toThrow('not both')
})

it('says each minute how far a suite is, until it ends', async () => {
  vi.useFakeTimers()
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  onTestFinished(() => {
    vi.useRealTimers().unstubAllEnvs()
    log.mockRestore()
  })

  await withProgress('site', async (env) => {
    vi.stubEnv('QUORUM_TEST_PROGRESS', env.QUORUM_TEST_PROGRESS)
    vi.advanceTimersByTime(60_000)
    const reporter = new ProgressReporter()
    reporter.onTestRunStart(['a', 'b', 'c'])
    reporter.onTestModuleEnd()
    vi.advanceTimersByTime(60_000)
  })
  vi.advanceTimersByTime(60_000)

  expect(log.mock.calls.map(([line]) => line.split(' s  ')[1])).toEqual(['site: starting', 'site: 1 of 3 files'])
})
