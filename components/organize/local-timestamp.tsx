import type { ReactNode } from 'react'
import { TimeText } from '#components/ui/time-text.tsx'
import { formatLocalTimestamp } from '#lib/time/local-format'

/** A `Timestamp` whose local time is given, so that client components can show it. */
export function LocalTimestamp({ at, local, hours = true }: { at: Date; local: Date; hours?: boolean }): ReactNode {
  return (
    <time dateTime={at.toISOString()} className="fact sm:whitespace-nowrap">
      {hours ? (
        <TimeText write={(hourCycle) => formatLocalTimestamp(local, hourCycle)} />
      ) : (
        formatLocalTimestamp(local, null)
      )}
    </time>
  )
}
