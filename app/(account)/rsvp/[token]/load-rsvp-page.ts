import { getPublicTopicsOfEvent } from '#domains/board/queries'
import { getCarryOverTopicsForRsvp } from '#domains/board/queries-carry-over'
import { getMovableVotes } from '#domains/board/queries-movable-votes'
import { getSentTopic } from '#domains/board/queries-sent-topic'
import { getUsesCheckIn } from '#domains/events/check-in/queries'
import type { JoinOption } from '#domains/events/meeting-links/api'
import { getRsvpPageMessages } from '#domains/events/messages/queries'
import { getAddToCalendarLinks, type RsvpLinkView } from '#domains/events/pages/queries'
import { getVenuePhoto } from '#domains/events/pictures/queries'
import { getJoinOption } from '#domains/events/rsvp/join-option'
import { isOnWaitlist } from '#domains/events/rules-guest-state'
import { reminderTime } from '#domains/events/rules-reminders'
import { getDirections, getJoinDetailsByRsvpLink } from '#domains/events/venue/venue'
import { isPast } from '#domains/events/view'
import { withViewerAttendanceMode } from '#domains/events/view-as-attended'
import { getIsOutsider } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { env } from '#lib/env'
import { currentCookies, currentFormDraft } from '#lib/http/current-request'
import { withoutPictures } from '#lib/markdown/without-pictures'
import { paths } from '#lib/paths'

export type RsvpPageData = Awaited<ReturnType<typeof loadRsvpPage>>

/** Reads what the page of a valid RSVP link shows besides the RSVP itself. */
export async function loadRsvpPage(actor: Actor, link: RsvpLinkView, draftId: string | string[] | undefined) {
  const { event } = link
  const eventForViewer = withViewerAttendanceMode(event)
  const past = isPast(event, new Date())
  const isOutsider = await getIsOutsider(actor)

  const board = await getPublicTopicsOfEvent(actor, event.id)
  const carryOver = past ? null : await loadTopicsToCarryOver(actor, link)
  const movableVotes = await getMovableVotes(link, await currentCookies())
  const draft = await currentFormDraft('rsvp-link', draftId)

  // Only a guest with a seat has `access`.
  const access = await getJoinDetailsByRsvpLink(link)
  const directions = access ? await getDirections(eventForViewer) : ''
  const calendarLinks = past ? null : await getAddToCalendarLinks(link)
  const venuePhoto = access && !isOutsider ? await getVenuePhoto(eventForViewer) : null
  const ticket = access && eventForViewer.mode !== 'online' ? await loadTicket(link) : null
  const messages = await loadMessages(link, isOutsider)

  const soon = reminderTime('hour', new Date(event.startsAt)) <= new Date()
  const join = await loadJoinOption(actor, link)

  return {
    link: { ...link, unpostedTopics: await loadTopicsStillUnposted(link) },
    eventForViewer,
    past,
    isOutsider,
    soon,
    board,
    carryOver,
    movableVotes,
    draft,
    access,
    directions,
    calendarLinks,
    venuePhoto,
    ticket,
    messages,
    join,
  }
}

/** The board may have got an unposted topic in another way, such as from an earlier request. */
async function loadTopicsStillUnposted(link: RsvpLinkView) {
  const found = await Promise.all(link.unpostedTopics.map((title) => getSentTopic(link, title)))
  return link.unpostedTopics.filter((_, at) => !found[at]?.isOnBoard)
}

/** The guest's topics from earlier events, if they have a seat or wait for one. */
async function loadTopicsToCarryOver(actor: Actor, { event, state, personId, mayActForGuest }: RsvpLinkView) {
  if (personId === null || event.status !== 'published') return null
  if (state !== 'going' && !isOnWaitlist(state)) return null

  return getCarryOverTopicsForRsvp(actor, { eventId: event.id, personId, mayActForGuest })
}

/** An outsider's browser can't load uploaded pictures. */
async function loadMessages({ event, state, personId }: RsvpLinkView, isOutsider: boolean) {
  if (personId === null || state !== 'going') return []

  const messages = await getRsvpPageMessages(event.id, personId)
  return isOutsider ? messages.map((message) => ({ ...message, tree: withoutPictures(message.tree) })) : messages
}

/** The QR code of a guest with a seat in person. */
async function loadTicket({ event, personId }: RsvpLinkView) {
  if (personId === null) return null

  return { address: env().siteUrl + paths.organizeDoor(event.id, personId), folded: !(await getUsesCheckIn()) }
}

async function loadJoinOption(
  actor: Actor,
  { event, state, email, givesSeat }: RsvpLinkView,
): Promise<JoinOption | null> {
  if (state !== 'going' && state !== 'waitlisted') return null

  return getJoinOption(actor, event, { email, by: 'rsvp-link', givesSeat })
}
