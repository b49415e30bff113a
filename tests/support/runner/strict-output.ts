import { afterAll, afterEach, beforeEach, expect, type MockInstance, vi } from 'vitest'
import { failOnLeftRunning } from '#tests/support/runner/left-running'
import { failOnLog } from '#tests/support/runner/strict-log'

// An unexpected console.error fails its test. A test that expects one clears the record with mockClear().

let errors: MockInstance<typeof console.error>

beforeEach(() => {
  errors = vi.spyOn(console, 'error').mockImplementation(() => undefined)
})

afterEach(() => {
  const calls = [...errors.mock.calls]
  errors.mockRestore()
  expect(calls, 'console.error was called').toEqual([])
})

// The worker's next file starts with the real globals.
afterAll(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
})

// In this order, the log is read after the file's last work has ended.
failOnLog()
failOnLeftRunning()
