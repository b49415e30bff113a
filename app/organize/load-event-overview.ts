import { type GuestFigures, guestFiguresOf } from '#components/events/overview/guest-figures.ts'
import { nextStepOf } from '#components/events/overview/next-step.ts'
import type { NextStepProps } from '#components/events/overview/next-step-controls.tsx'
import { getLatestGuests } from '#domains/events/guests/queries'
import { getAnnouncementState, getInviteeCounts } from '#domains/events/invitations/queries'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { getIsOwnFirstEvent } from '#domains/events/roles/queries'
import { getJoinOption } from '#domains/events/rsvp/join-option'
import type { EventPageView } from '#domains/events/view'
import { getEventRatings } from '#domains/notes/feedback/feedback'
import type { Actor } from '#lib/auth/actor'

// The data that Home and an event's overview share.

export function takesTopics(event: ManagedEvent, now: Date): boolean {
  return event.overAt > now && !event.boardIsClosed && event.status !== 'cancelled'
}

/** Only for a published event. */
export async function loadNextStep(actor: Actor, event: ManagedEvent, view: EventPageView): Promise<NextStepProps> {
  const now = new Date()
  const isOpen = takesTopics(event, now)
  const [announcement, isNewToModerating, join] = await Promise.all([
    isOpen ? getAnnouncementState(actor, event) : null,
    isOpen && getIsOwnFirstEvent(actor, event.id),
    event.boardIsClosed ? null : getJoinOption(actor, view),
  ])

  const step = nextStepOf(event, { edits: mayEditEvents(actor), announcement, now })
  return { event: view, step, join, announcement: join ? null : announcement, isNewToModerating }
}

export async function loadGuestFigures(actor: Actor, event: ManagedEvent, view: EventPageView): Promise<GuestFigures> {
  const past = event.overAt <= new Date()
  const [invitees, ratings, latest] = await Promise.all([
    getInviteeCounts(actor, event.id),
    past ? getEventRatings(event.id) : null,
    getLatestGuests(actor, event.id),
  ])

  return guestFiguresOf({ event: view, parties: event.parties, past, invitees, ratings, ...latest })
}
