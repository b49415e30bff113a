'use client'

import type { ReactNode } from 'react'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { useDeviceZone } from '#components/ui/local-time.tsx'
import { formatDeadline } from '#lib/events/seats/view'

type Props = { until: string; timeZone: string; readerZone: string | null }

/** Adds the reader’s time if it differs from the event’s. If `readerZone` is null, the device’s zone is used. */
export function Deadline({ until, timeZone, readerZone }: Props): ReactNode {
  const hourCycle = useHourCycle()
  const device = useDeviceZone()
  return formatDeadline(new Date(until), timeZone, hourCycle, readerZone ?? device)
}
