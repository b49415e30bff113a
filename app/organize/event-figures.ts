import { type Figure, figuresOf } from '#components/events/overview/event-statistics.tsx'
import { getCarryOverTopicTitles } from '#domains/board/queries-carry-over'
import { getInviteeCounts } from '#domains/events/invitations/queries'
import type { ManagedEvent } from '#domains/events/pages/queries'
import type { EventView } from '#domains/events/view'
import { getEventRatings } from '#domains/notes/feedback/feedback'
import { getTopicCount } from '#domains/notes/feedback/turnout'
import type { Actor } from '#lib/auth/actor'

export function takesTopics(event: ManagedEvent, now: Date): boolean {
  return event.overAt > now && !event.boardIsClosed && event.status !== 'cancelled'
}

/** Loads the figures of an event's overview. */
export async function loadEventFigures(actor: Actor, event: ManagedEvent, view: EventView): Promise<Figure[]> {
  const now = new Date()
  const past = event.overAt <= now
  const [invitees, topics, leftOver, ratings] = await Promise.all([
    getInviteeCounts(actor, event.id),
    getTopicCount(actor, event.id),
    takesTopics(event, now) ? getCarryOverTopicTitles(event.id) : [],
    past ? getEventRatings(event.id) : null,
  ])

  return figuresOf({ event: view, past, invitees, topics, leftOver: leftOver.length, ratings })
}
