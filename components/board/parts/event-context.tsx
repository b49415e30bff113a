'use client'

import { createContext, type ReactNode, use, useEffect, useMemo, useState } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { readRememberedCallLink } from '#components/events/remembered-call-link.ts'
import type { Meeting } from '#domains/board/model/state'
import type { ZoneOffsets } from '#lib/time/local-time'

export type BoardEvent = {
  id: string
  slug: string
  title: string
  startsAt: string
  endsAt: string
  overAt?: string
  timeZone: string
  offsets: ZoneOffsets
  /** False if the event has a date but no time of day. */
  hasTime: boolean
  hasNotes: boolean
  notesAreComing?: boolean
  isDraft?: boolean
  /** The words on the button to the RSVP form, such as “Save a seat”. Null once RSVPs are closed. */
  seatOffer?: string | null
  mode?: NonNullable<Meeting['mode']>
  /** The next event. `date` is "YYYY-MM-DD", and `when` its date and time in words. */
  next?: { slug: string; title: string; date: string; when: string; isSameSeries: boolean } | null
  /** The event at which the closed board offers this viewer a seat, and the words on that button. */
  nextSeat?: { slug: string; title: string; isSameSeries: boolean; label: string } | null
  joinAddress: string | null
  /** The link to the video call. Null if this viewer may not see it. */
  callUrl?: string | null
  logoUrl: string | null
  /** Only on the practice board, whose wall has no address of its own. */
  showPracticeWall?: () => Promise<void>
}

const EventContext = createContext<BoardEvent | null>(null)

/** Provides the event with its latest title and time, and the personal link that this tab joined the call by. */
export function BoardEventProvider({ event, children }: { event: BoardEvent; children: ReactNode }): ReactNode {
  const meeting = useBoard((state) => state.meeting)
  const [rememberedCallUrl, setRememberedCallUrl] = useState<string | null>(null)
  useEffect(() => setRememberedCallUrl(readRememberedCallLink(event.id)), [event.id])

  const callUrl = event.callUrl || rememberedCallUrl
  const latest = useMemo(() => ({ ...event, ...meeting, callUrl }), [event, meeting, callUrl])
  return <EventContext value={latest}>{children}</EventContext>
}

export function useBoardEvent(): BoardEvent {
  const event = use(EventContext)
  if (!event) throw new Error('useBoardEvent needs a BoardEventProvider around it.')
  return event
}
