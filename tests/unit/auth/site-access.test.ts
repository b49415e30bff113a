import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { leaseMs, RememberedAccess } from '#lib/auth/site-access'

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
afterEach(() => void vi.useRealTimers())

function aMemory() {
  const sources = { read: vi.fn(async () => 'public' as const), caughtUp: vi.fn(async () => true) }
  return { memory: new RememberedAccess(sources), ...sources }
}

it('reads the setting once, and asks the LISTEN connection once a second', async () => {
  const { memory, read, caughtUp } = aMemory()
  expect(await memory.recall()).toBeNull()
  await memory.readAndRemember()

  for (let request = 0; request < 20; request++) {
    expect(await memory.recall()).toBe('public')
    vi.advanceTimersByTime(leaseMs / 10)
  }

  expect(read).toHaveBeenCalledTimes(1)
  expect(caughtUp).toHaveBeenCalledTimes(2)
})

it('forgets it at a notification', async () => {
  const { memory } = aMemory()
  await memory.readAndRemember()

  memory.forget()

  expect(await memory.recall()).toBeNull()
})

it('doesn’t remember what it read while a notification came', async () => {
  const { memory } = aMemory()

  const reading = memory.readAndRemember()
  memory.forget()
  await reading

  expect(await memory.recall()).toBeNull()
})

it('doesn’t trust it for more than a second once the connection is silent', async () => {
  const { memory, caughtUp } = aMemory()
  await memory.readAndRemember()
  expect(await memory.recall()).toBe('public')

  caughtUp.mockResolvedValue(false)
  vi.advanceTimersByTime(leaseMs)

  expect(await memory.recall()).toBeNull()
})

it('counts that second from its question, not from a slow answer', async () => {
  const { memory, caughtUp } = aMemory()
  await memory.readAndRemember()
  caughtUp.mockResolvedValue(false).mockImplementationOnce(async () => Boolean(vi.advanceTimersByTime(leaseMs)))

  expect(await memory.recall()).toBe('public')
  expect(await memory.recall()).toBeNull()
})
