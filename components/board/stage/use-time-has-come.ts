'use client'

import { useCallback, useSyncExternalStore } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Instant } from '#lib/board/model/state'

/** Whether the server's clock has reached this time. Re-renders when it does. */
export function useTimeHasCome(time: Instant): boolean {
  const { clock, pageTime } = useBoardLive()
  const subscribe = useCallback(
    (listener: () => void) => {
      const timer = setInterval(listener, 1_000)
      const unsubscribe = clock.subscribe(listener)
      return () => {
        clearInterval(timer)
        unsubscribe()
      }
    },
    [clock],
  )
  return useSyncExternalStore(
    subscribe,
    () => time <= clock.now(),
    () => time <= pageTime,
  )
}
