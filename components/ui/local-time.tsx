'use client'

import type { ReactNode } from 'react'
import { formatViewerTime } from '#lib/time/date-format'
import { useHourCycle } from './hour-cycle.tsx'
import { useBrowserValue } from './use-browser-value.ts'

/** The time zone of the reader's device; null on the server, which does not know it. */
export function useDeviceZone(): string | null {
  return useBrowserValue(() => Intl.DateTimeFormat().resolvedOptions().timeZone, null)
}

type Props = { start: string; end: string; zone: string }

/** Shows a time in the device's zone, if it differs. The server can't know that, so the line is always reserved. */
export function LocalTime({ start, end, zone }: Props): ReactNode {
  const hourCycle = useHourCycle()
  const reader = useDeviceZone()
  const theirs = reader === null ? null : formatViewerTime(start, end, zone, reader, hourCycle)

  return theirs ?? <span className="noscript:hidden">&nbsp;</span>
}
