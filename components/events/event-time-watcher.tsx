'use client'

import { useRouter } from 'next/navigation'
import { type ReactNode, useEffect } from 'react'
import { type WatchedEvent, watchEventTime } from './watch-event-time.ts'

/** The browser's part of `RefreshAtStartAndEnd`. */
export function EventTimeWatcher({ slug, overAt, dueInMs, live, isOutsider }: WatchedEvent): ReactNode {
  const router = useRouter()
  useEffect(
    () => watchEventTime({ slug, overAt, dueInMs, live, isOutsider }, () => router.refresh()),
    [router, slug, overAt, dueInMs, live, isOutsider],
  )
  return null
}
