'use client'

import type { ReactNode } from 'react'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { useDeviceZone } from '#components/ui/local-time.tsx'
import { formatDeadline } from '#domains/events/seats-and-waitlist/view'

type Props = { until: string; timeZone: string; readerZone: string | null }

/** Shows a deadline in the event’s time zone and, if different, in `readerZone` (or the device’s zone if null). */
export function Deadline({ until, timeZone, readerZone }: Props): ReactNode {
  const hourCycle = useHourCycle()
  const device = useDeviceZone()
  return formatDeadline(new Date(until), timeZone, hourCycle, readerZone ?? device)
}
