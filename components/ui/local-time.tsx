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

type Props = { start: string; end: string; zone: string }

/** Shows a time in the device's time zone. The server doesn't know that zone, so it only reserves a line. */
export function LocalTime({ start, end, zone }: Props): ReactNode {
  const hourCycle = useHourCycle()
  const reader = useDeviceZone()
  if (reader === null) return <span className="noscript:hidden">&nbsp;</span>
  return formatViewerTime(start, end, zone, reader, hourCycle) ?? sameTimeText()
}
