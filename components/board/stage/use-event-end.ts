'use client'

import { useCallback, useRef, useSyncExternalStore } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Instant, Meeting } from '#domains/board/model/state'
import { estimateTopicsFittingInTime, type TopicsThatFit } from '#domains/board/view/topic-time-estimates'

const tickMs = 1_000

/** Estimates how many topics fit before `until`, the event's end. Re-renders only when the estimate changes. */
export function useTopicsThatFitBeforeEnd(until: Instant | null): TopicsThatFit | null {
  const { store, clock, pageTime } = useBoardLive()
  const last = useRef<TopicsThatFit | null>(null)
  const subscribe = useCallback(
    (listener: () => void) => {
      if (until === null) return () => undefined
      const timer = setInterval(listener, tickMs)
      const unsubscribers = [store.subscribe(listener), clock.subscribe(listener)]
      return () => {
        clearInterval(timer)
        for (const end of unsubscribers) end()
      }
    },
    [store, clock, until],
  )
  const read = useCallback(
    (now: Instant): TopicsThatFit | null => {
      const line = estimateTopicsFittingInTime(store.get().view, now, until)
      if (JSON.stringify(line) !== JSON.stringify(last.current)) last.current = line
      return last.current
    },
    [store, until],
  )
  return useSyncExternalStore(
    subscribe,
    () => read(clock.now()),
    () => read(pageTime),
  )
}

export type MeetingEnd = Pick<Meeting, 'endsAt' | 'hasTime' | 'timeZone' | 'offsets'> & { slug: string }

/** The event with its latest title and time: an organizer may change them while the board is open. */
export function useLiveEvent<E extends Meeting>(event: E): E {
  const meeting = useBoard((state) => state.meeting)
  return meeting ? { ...event, ...meeting } : event
}

/** The event's end time, including changes made while the board is open. Null if the event has only a date. */
export function useEventEnd(event: MeetingEnd): Instant | null {
  const { hasTime, endsAt } = useBoard((state) => state.meeting) ?? event
  return hasTime ? Date.parse(endsAt) : null
}
