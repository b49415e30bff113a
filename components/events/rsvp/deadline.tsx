'use client'

import type { ReactNode } from 'react'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { useDeviceZone } from '#components/ui/local-time.tsx'
import { formatDeadline } from '#lib/events/seats/view'

/**
 * A deadline in the event’s time zone, and also in the reader’s if the local time there differs.
 * @param readerZone - the time zone in a member’s settings; null uses the device’s
 */
export function Deadline({
  until,
  timeZone,
  readerZone,
}: {
  until: string
  timeZone: string
  readerZone: string | null
}): ReactNode {
  const hourCycle = useHourCycle()
  const device = useDeviceZone()
  return formatDeadline(new Date(until), timeZone, hourCycle, readerZone ?? device)
}
