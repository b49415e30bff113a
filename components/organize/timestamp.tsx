import type { ReactNode } from 'react'
import { localTimeAt } from '#lib/time/zone-rules'
import { LocalTimestamp } from './local-timestamp.tsx'

/** A date and time in a table: "Thu, Dec 10, 2026, 6:00 PM". */
export function Timestamp({ at, zone, hours = true }: { at: Date; zone: string; hours?: boolean }): ReactNode {
  return <LocalTimestamp at={at} local={localTimeAt(at, zone)} hours={hours} />
}
