import { act } from 'react'
import { vi } from 'vitest'

/** Does some work, and lets the page, its fake timers and its requests go on for a while. */
export async function pass(work: () => void = () => undefined, ms = 200): Promise<void> {
  await act(async () => work())
  await act(() => vi.dynamicImportSettled())
  await act(() => vi.advanceTimersByTimeAsync(ms))
}

export const wait = (ms: number): Promise<void> => pass(undefined, ms)
