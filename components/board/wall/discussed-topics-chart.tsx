'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { TopicTimeRing } from '#components/ui/topic-time-ring.tsx'

/** A ring chart of the time spent on each discussed topic. */
export function DiscussedTopicsChart({ event }: { event: { startsAt: string; endsAt: string } }): ReactNode {
  const discussed = useBoard((state) => state.view.topics.filter(({ status }) => status === 'discussed'), haveSameItems)
  if (discussed.length === 0) return null
  return (
    <TopicTimeRing
      parts={discussed.map(({ title, spentMs, continued, table }) => ({
        label: title,
        ms: spentMs,
        extensions: continued,
        table,
      }))}
      wholeMs={Date.parse(event.endsAt) - Date.parse(event.startsAt)}
    />
  )
}
