'use client'

import { useCallback, useSyncExternalStore } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Instant } from '#domains/board/model/state'
import { minuteMs } from '#lib/time/lengths'

/** A value that follows the server's time. Re-renders when it changes, which is checked at every interval. */
function useServerTime<T extends number | boolean>(select: (now: Instant) => T, intervalMs: number): T {
  const { clock, pageTime } = useBoardLive()
  const subscribe = useCallback(
    (listener: () => void) => {
      const timer = setInterval(listener, intervalMs)
      const unsubscribe = clock.subscribe(listener)
      return () => {
        clearInterval(timer)
        unsubscribe()
      }
    },
    [clock, intervalMs],
  )
  return useSyncExternalStore(
    subscribe,
    () => select(clock.now()),
    () => select(pageTime),
  )
}

/** Whether the server's clock has reached this time. */
export function useTimeHasCome(time: Instant): boolean {
  return useServerTime((now) => time <= now, 1_000)
}

/** The server's time in ms, rounded down to the minute. */
export function useCurrentMinute(): number {
  return useServerTime((now) => Math.floor(now / minuteMs) * minuteMs, 5_000)
}

/** The server's time in ms, rounded up to the second. */
export function useCurrentSecond(): number {
  return useServerTime((now) => Math.ceil(now / 1_000) * 1_000, 1_000)
}
