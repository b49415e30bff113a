import { afterEach, beforeEach, expect, type MockInstance, vi } from 'vitest'
import { failOnLog } from '#tests/support/strict-log'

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

failOnLog()
