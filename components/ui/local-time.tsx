'use client'

import { type ReactNode, useSyncExternalStore } from 'react'
import { formatViewerTime } from '#lib/date-format'
import { useHourCycle } from './hour-cycle.tsx'
import { sameTimeText } from './local-time-text.ts'

const noSubscription = () => () => undefined

/** The time zone of the reader's device; null on the server, which does not know it. */
export function useDeviceZone(): string | null {
  return useSyncExternalStore(
    noSubscription,
    () => Intl.DateTimeFormat().resolvedOptions().timeZone,
    () => null,
  )
}

type Props = { start: string; end: string; zone: string; children: ReactNode }

/** Shows a time in the device's time zone. The server doesn't know that zone, so `children` show until hydration. */
export function LocalTime({ start, end, zone, children }: Props): ReactNode {
  const hourCycle = useHourCycle()
  const reader = useDeviceZone()
  if (reader === null) return children
  return formatViewerTime(start, end, zone, reader, hourCycle) ?? sameTimeText
}
