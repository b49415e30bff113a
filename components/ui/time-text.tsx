import type { ReactNode } from 'react'
import { ByHourCycle } from '#components/ui/hour-cycle.tsx'
import type { HourCycle } from '#lib/date-format'

/** A text with a time in it, in the reader's hour cycle. Server components do not know that, so they send both texts. */
export function TimeText({ write }: { write: (hourCycle: HourCycle) => string }): ReactNode {
  return <ByHourCycle h12={write('h12')} h23={write('h23')} />
}
