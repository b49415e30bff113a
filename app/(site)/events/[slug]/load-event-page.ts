import { getTopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import { getMyMeetingLinkPath } from '#domains/events/meeting-links/meeting-links'
import { getEventWithGuestCounts, type ManagedEvent } from '#domains/events/pages/queries'
import { getEventRoles } from '#domains/events/roles/queries'
import { isPublicEvent } from '#domains/events/rules-status'
import type { EventAccess } from '#domains/events/venue/api'
import { getMeetingLinkAndDoorCode } from '#domains/events/venue/venue'
import { type EventPageView, isPast, previewDraftAsPublished } from '#domains/events/view'
import { withViewerAttendanceMode } from '#domains/events/view-as-attended'
import { getIsSubscribed } from '#domains/people/subscriptions/queries'
import { resolveLinks } from '#domains/resources/mentions/queries'
import { currentSite } from '#domains/site/cached-settings'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { inParallel } from '#lib/in-parallel'
import { type EventPageQuery, loadUpcomingEvent } from './load-upcoming-event.ts'

export type EventPageData = Awaited<ReturnType<typeof loadEventPage>>

/** Reads what an event's page shows to this actor, who may see the event. `upcoming` is null if it is past or canceled. */
export async function loadEventPage(actor: Actor, stored: EventPageView, query: EventPageQuery) {
  // Only organizers can load a draft event. They see it as guests will once it is published.
  const preview = await loadDraftPreview(actor, stored)
  const event = preview ? previewDraftAsPublished(stored) : stored
  const visit = { actor, query, event, eventForViewer: withViewerAttendanceMode(event) }
  const past = isPast(event, new Date())

  const loaded = await inParallel({
    site: currentSite(),
    summary: event.summary ? resolveLinks(event.summaryTree, { source: `event:${event.id}` }) : null,
    gathering: getTopicsAndGuests(actor, event.id),
    roles: getEventRoles(actor, event.id),
    subscribed: getIsSubscribed(actor),
    access: loadAccess(actor, event),
    upcoming: past || event.status === 'cancelled' ? null : loadUpcomingEvent(visit, stored),
  })

  return { ...visit, ...loaded, preview, past }
}

async function loadDraftPreview(actor: Actor, event: EventPageView): Promise<ManagedEvent | null> {
  if (isPublicEvent(event)) return null

  const draft = await getEventWithGuestCounts(actor, event.id)
  return draft.ok ? draft.value : null
}

/** How to join online, and the door code, also just after the end. A guest gets their personal link instead of the call's URL. */
async function loadAccess(actor: Actor, event: EventPageView): Promise<EventAccess | null> {
  const mayHaveAccess = event.mine || event.moderates || isOrganizer(actor)
  const [access, personalLink] = await Promise.all([
    mayHaveAccess ? getMeetingLinkAndDoorCode(actor, event.id) : null,
    getMyMeetingLinkPath(actor, event),
  ])

  return access && { ...access, joinUrl: personalLink ?? access.joinUrl }
}
