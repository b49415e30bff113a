import type { ReactNode } from 'react'
import { WithDeviceTime } from '#components/ui/local-time.tsx'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatDeadline } from '#lib/time/date-format'
import { type HourCycle, inBothHourCycles } from '#lib/time/local-format'
import { offsetMsAt } from '#lib/time/zone-rules'

type Props = { until: string; timeZone: string; readerZone: string | null }

/** Shows a deadline in the event’s time zone and, if different, in `readerZone` (or the device’s zone if null). */
export function Deadline({ until, timeZone, readerZone }: Props): ReactNode {
  const at = new Date(until)
  const write = (hourCycle: HourCycle) => formatDeadline(at, timeZone, hourCycle, readerZone)
  if (readerZone) return <TimeText write={write} />

  return (
    <WithDeviceTime at={until} texts={inBothHourCycles(write)} zone={timeZone} offsetMs={offsetMsAt(at, timeZone)} />
  )
}
