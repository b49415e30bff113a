import { singleton } from '#lib/singleton'

/** Makes the next `syncServerClock` measure the database's clock again. */
export function forgetClockMeasurement(): void {
  const clock = singleton<{ measuredAt: number }>('server-clock').value
  if (!clock) throw new Error('lib/domains/board/context/server-time.ts has no singleton of this name.')

  clock.measuredAt = 0
}
