'use client'

import type { ReactNode } from 'react'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { useDeviceZone } from '#components/ui/local-time.tsx'
import { formatDeadline } from '#lib/events/seats/view'

type Props = { until: string; timeZone: string; readerZone: string | null }

/**
 * Shows a deadline in the event’s time zone, and also in the reader’s if that differs. If `readerZone` is null, the
 * device’s zone is used.
 */
export function Deadline({ until, timeZone, readerZone }: Props): ReactNode {
  const hourCycle = useHourCycle()
  const device = useDeviceZone()
  return formatDeadline(new Date(until), timeZone, hourCycle, readerZone ?? device)
}
