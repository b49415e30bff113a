import { type ComponentProps, createElement, type ReactNode } from 'react'
import { type BoardEvent, BoardEventProvider } from '#components/board/parts/event-context.tsx'
import { AnswersProvider } from '#components/board/takeaway/answers-context.tsx'
import { offsetsAround } from '#lib/time/zone-rules'

/** An hour that starts at `noon`. */
export const event: BoardEvent = {
  id: 'event',
  slug: 'may',
  title: 'May',
  timeZone: 'UTC',
  offsets: { firstMs: 0, changes: [] },
  hasTime: true,
  hasNotes: false,
  notesAreComing: true,
  startsAt: '2026-11-12T12:00:00Z',
  endsAt: '2026-11-12T13:00:00Z',
  joinAddress: 'https://meet.example.org/b/7XK2QD',
  logoUrl: null,
}

export function atEvent(part: ReactNode, changes: Partial<BoardEvent> = {}): ReactNode {
  const changed = { ...event, ...changes }
  const offsets = offsetsAround([new Date(changed.startsAt)], changed.timeZone)
  const props = { event: { ...changed, offsets } } as ComponentProps<typeof BoardEventProvider>
  return createElement(BoardEventProvider, props, createElement(AnswersProvider, null, part))
}
