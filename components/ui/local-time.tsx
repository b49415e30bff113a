'use client'

import { type ReactNode, useSyncExternalStore } from 'react'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { timeForReader } from '#lib/date-format'
import { sameTime } from './local-time-text.ts'

const neverChanges = () => () => undefined

/** The time zone of the reader's device; null on the server, which does not know it. */
export function useDeviceZone(): string | null {
  return useSyncExternalStore(
    neverChanges,
    () => Intl.DateTimeFormat().resolvedOptions().timeZone,
    () => null,
  )
}

/**
 * An event's time in the time zone of the reader's device. The server does not know that zone, so it renders the children.
 * Without JavaScript, they stay.
 */
export function LocalTime({
  start,
  end,
  zone,
  children,
}: {
  start: string
  end: string
  zone: string
  children: ReactNode
}): ReactNode {
  const hourCycle = useHourCycle()
  const reader = useDeviceZone()
  if (reader === null) return children
  return timeForReader(start, end, zone, reader, hourCycle) ?? sameTime
}
