import { setFlagsFromString } from 'node:v8'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { keepHeapSmall } from '#lib/cli/serve/heap'
import { trackStream } from '#lib/realtime/streams'

vi.mock('node:v8', () => ({ setFlagsFromString: vi.fn() }))

beforeEach(() => {
  vi.useFakeTimers()
  vi.mocked(setFlagsFromString).mockClear()
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
})

function flagsAfterASecond() {
  vi.advanceTimersByTime(1_000)
  return vi.mocked(setFlagsFromString).mock.calls.map(([flag]) => flag)
}

it('collects garbage early, except while a large room reads a board', () => {
  vi.stubEnv('NODE_OPTIONS', '')
  const [early, late] = ['--heap-growing-percent=30', '--heap-growing-percent=0']
  keepHeapSmall()
  const ends = Array.from({ length: 49 }, () => trackStream(() => undefined))
  expect(flagsAfterASecond()).toEqual([early])
  ends.push(trackStream(() => undefined))
  expect(flagsAfterASecond()).toEqual([early, late])
  for (const end of ends) end()
  expect(flagsAfterASecond()).toEqual([early, late, early])
})

it('leaves the heap alone if the operator has set a limit', () => {
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=256')
  keepHeapSmall()
  expect(flagsAfterASecond()).toEqual([])
})
