'use client'

import type { ReactNode } from 'react'
import { formatYourTime, type HourCycle, withReadersTime } from '#lib/time/local-format'
import { deviceTimeAt, shiftToLocal } from '#lib/time/local-time'
import { currentZoneName } from '#lib/time/zone-cities'
import { useHourCycle } from './hour-cycle.tsx'
import { useBrowserValue } from './use-browser-value.ts'

/** An event's time zone, and its offset at the instant that is shown. */
type EventZone = { zone: string; offsetMs: number }

/** The device's zone, if its clock differs from the event's at an instant. Null on the server, which doesn't know it. */
function useOtherDeviceZone(at: Date, { zone, offsetMs }: EventZone): string | null {
  const deviceZone = useBrowserValue(() => Intl.DateTimeFormat().resolvedOptions().timeZone, null)
  // In the event's own zone, a difference only means that the device has outdated rules.
  if (deviceZone === null || currentZoneName(deviceZone) === currentZoneName(zone)) return null

  return +deviceTimeAt(at) === +shiftToLocal(at, offsetMs) ? null : deviceZone
}

/** Shows a time in the device's zone, if it differs. The server can't know that, so the line is always reserved. */
export function YourTime({ start, end, ...eventZone }: { start: string; end: string } & EventZone): ReactNode {
  const hourCycle = useHourCycle()
  const deviceZone = useOtherDeviceZone(new Date(start), eventZone)
  if (!deviceZone) return <span className="noscript:hidden">&nbsp;</span>

  return formatYourTime(deviceTimeAt(new Date(start)), deviceTimeAt(new Date(end)), deviceZone, hourCycle)
}

type WithDeviceTimeProps = { at: string; texts: Record<HourCycle, string> } & EventZone

/** Shows the server's text for an instant, and the device's time in parentheses if it differs. */
export function WithDeviceTime({ at, texts, ...eventZone }: WithDeviceTimeProps): ReactNode {
  const hourCycle = useHourCycle()
  const deviceZone = useOtherDeviceZone(new Date(at), eventZone)
  if (!deviceZone) return texts[hourCycle]

  return withReadersTime(texts[hourCycle], deviceTimeAt(new Date(at)), deviceZone, hourCycle)
}
