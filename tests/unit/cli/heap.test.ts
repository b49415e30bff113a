import { setFlagsFromString } from 'node:v8'
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest'
import { keepHeapSmall } from '#lib/cli/serve/heap'
import { trackStream } from '#lib/realtime/open-stream-registry'
import { minuteMs } from '#lib/time/lengths'
import { minimumNodeVersion } from '../../../lib/programs/install.mjs'

// Other files have loaded these modules without the mock, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

vi.mock('node:v8', () => ({ setFlagsFromString: vi.fn() }))

const ownVersion = process.versions.node
const setVersion = (value: string) => Object.defineProperty(process.versions, 'node', { value })

beforeEach(() => {
  setVersion(minimumNodeVersion)
  vi.stubEnv('NODE_OPTIONS', '')
  vi.useFakeTimers()
  vi.mocked(setFlagsFromString).mockClear()
})
afterEach(() => {
  setVersion(ownVersion)
  vi.useRealTimers()
  vi.unstubAllEnvs()
})

function flagsAfterASecond() {
  vi.advanceTimersByTime(1_000)
  return vi.mocked(setFlagsFromString).mock.calls.map(([flag]) => flag)
}

it('collects garbage early, except while a large room reads a board, and for a quarter of an hour after it', () => {
  const [early, late] = ['--heap-growing-percent=30', '--heap-growing-percent=0']
  keepHeapSmall()
  const ends = Array.from({ length: 49 }, () => trackStream(() => undefined))
  expect(flagsAfterASecond()).toEqual([early])
  ends.push(trackStream(() => undefined))
  expect(flagsAfterASecond()).toEqual([early, late])
  for (const end of ends) end()
  vi.advanceTimersByTime(14 * minuteMs)
  expect(flagsAfterASecond()).toEqual([early, late])
  vi.advanceTimersByTime(minuteMs)
  expect(flagsAfterASecond()).toEqual([early, late, early])
})

it('leaves the heap alone if the operator has set a limit', () => {
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=256')
  keepHeapSmall()
  expect(flagsAfterASecond()).toEqual([])
})

it.each([-2, 1])('leaves the heap alone if Node is %i major versions from the tested one', (distance) => {
  setVersion(`${Number.parseInt(minimumNodeVersion, 10) + distance}.18.0`)
  keepHeapSmall()
  expect(flagsAfterASecond()).toEqual([])
})
