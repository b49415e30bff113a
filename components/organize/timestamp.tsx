import type { ReactNode } from 'react'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatTimestamp } from '#lib/time/date-format'

/** A date and time in a table: "Thu, Dec 10, 2026, 6:00 PM". */
export function Timestamp({ at, zone, hours = true }: { at: Date; zone: string; hours?: boolean }): ReactNode {
  return (
    <time dateTime={at.toISOString()} className="fact sm:whitespace-nowrap">
      {hours ? (
        <TimeText write={(hourCycle) => formatTimestamp(at, zone, hourCycle)} />
      ) : (
        formatTimestamp(at, zone, null)
      )}
    </time>
  )
}
