import { onTestFinished, vi } from 'vitest'
import { Hub } from '#domains/board/live/hub'

/** A hub whose periodic look at the database the test triggers. */
export function aHub(): { central: Hub; look(): void } {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const central = new Hub()
  onTestFinished(() => {
    central.close()
    vi.useRealTimers()
  })
  return { central, look: () => vi.advanceTimersByTime(10_000) }
}
