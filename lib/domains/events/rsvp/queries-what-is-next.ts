import type { RememberedSeat } from '#domains/events/invitations/view'
import { listNextEvents, type NextEventScope } from '#domains/events/lists/store'
import { isActiveRsvp } from '#domains/events/rules-guest-state'
import { isFull } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView } from '#domains/events/view'
import type { Actor } from '#lib/auth/actor'
import { getRememberedSeat } from './remembered-seat.ts'

export type WhatIsNext = {
  event: EventPageView
  remembered: RememberedSeat | null
  hasRsvp: boolean
  /** If `event` is full or closed, the next one with a seat. Null for a reader who needs none. */
  withSeat: EventPageView | null
}

/** Half a year of weekly dates. */
const maxEventsSearched = 26

const hasFreeSeat = (event: EventPageView): boolean => !event.rsvpsClosed && !isFull(event)

/** The next event, and where this reader can get a seat. Null if no event is running or to come. */
export async function getWhatIsNext(
  actor: Actor,
  cookies: string | null,
  scope: NextEventScope = {},
): Promise<WhatIsNext | null> {
  const personId = actor.kind === 'member' ? actor.id : null
  const [event] = await listNextEvents(personId, scope, 1)
  if (!event) return null

  const next = { event, ...(await readOwnRsvp(actor, cookies, event)), withSeat: null }
  if (next.hasRsvp || event.moderates || hasFreeSeat(event)) return next

  const withSeat = (await listNextEvents(personId, scope, maxEventsSearched)).find(hasFreeSeat)
  if (!withSeat || withSeat.moderates) return next

  return (await readOwnRsvp(actor, cookies, withSeat)).hasRsvp ? next : { ...next, withSeat }
}

async function readOwnRsvp(actor: Actor, cookies: string | null, event: EventPageView) {
  const remembered = await getRememberedSeat(actor, cookies, event.id)
  return { remembered, hasRsvp: isActiveRsvp((event.mine ?? remembered)?.state) }
}
