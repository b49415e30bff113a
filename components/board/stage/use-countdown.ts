'use client'

import { useCallback, useSyncExternalStore } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Instant, Timebox } from '#domains/board/model/state'

/** Each tick is delayed by this much, because a timeout that fires early would show the same second twice. */
const tickDelayMs = 8

/** Whole seconds until `endsAt` by the server's clock, or 0 if it is null. Re-renders every second until then. */
export function useSecondsUntil(endsAt: Instant | null): number {
  return useSecondsLeft({ endsAt, leftMs: 0 })
}

/** Whole seconds left on a timebox by the server's clock. Re-renders every second while it runs. */
export function useSecondsLeft({ endsAt, leftMs }: Pick<Timebox, 'endsAt' | 'leftMs'>): number {
  const { clock, pageTime } = useBoardLive()
  const left = (now: number) => Math.max(0, Math.ceil((endsAt === null ? (leftMs ?? 0) : endsAt - now) / 1000))
  const subscribe = useCallback(
    (listener: () => void) => {
      if (endsAt === null) return () => undefined
      let timer: ReturnType<typeof setTimeout> | undefined
      const schedule = (): void => {
        clearTimeout(timer)
        const ms = endsAt - clock.now()
        if (ms > 0) timer = setTimeout(tick, (ms % 1000) + tickDelayMs)
      }
      const tick = (): void => {
        listener()
        schedule()
      }
      const unsubscribe = clock.subscribe(tick)
      schedule()
      return () => {
        clearTimeout(timer)
        unsubscribe()
      }
    },
    [clock, endsAt],
  )
  return useSyncExternalStore(
    subscribe,
    () => left(clock.now()),
    () => left(pageTime),
  )
}
