import type { ReactNode } from 'react'
import { type HourCycle, inBothHourCycles } from '#lib/time/local-format'
import { HourCycleText } from './hour-cycle.tsx'

/** Shows a time in the reader's 12- or 24-hour format. */
export function TimeText({ write }: { write: (hourCycle: HourCycle) => string }): ReactNode {
  return <HourCycleText {...inBothHourCycles(write)} />
}
