import type { ReactNode } from 'react'
import type { HourCycle } from '#lib/time/date-format'
import { HourCycleText } from './hour-cycle.tsx'

/** Shows a time in the reader's 12- or 24-hour format. The server doesn't know which, so it sends both versions. */
export function TimeText({ write }: { write: (hourCycle: HourCycle) => string }): ReactNode {
  return <HourCycleText h12={write('h12')} h23={write('h23')} />
}
