import { getMyRsvpLink } from '#domains/events/pages/queries'
import { getVenuePhoto } from '#domains/events/pictures/queries'
import { getOwnDecline } from '#domains/events/rsvp/invitation'
import { getCallAlternative, getJoinOption } from '#domains/events/rsvp/join-option'
import { getOwnNameChoice } from '#domains/events/rsvp/name-choice'
import { getMyUndoCancelPreview } from '#domains/events/rsvp/queries-undo-cancellation'
import { getRememberedSeat } from '#domains/events/rsvp/remembered-seat'
import { isActiveRsvp } from '#domains/events/rules-guest-state'
import { isMeetingTime } from '#domains/events/rules-meeting-time'
import { getDirections } from '#domains/events/venue/venue'
import type { EventPageView } from '#domains/events/view'
import { getCarryOversAndLastHighlights } from '#domains/notes/highlights/queries-from-earlier-events'
import type { Actor } from '#lib/auth/actor'
import { env } from '#lib/env'
import { currentCookies, currentFormDraft, currentSentForm } from '#lib/http/current-request'
import { inParallel } from '#lib/in-parallel'
import { paths } from '#lib/paths'
import { loadCodeStep, loadFormAsSent } from './load-sent-rsvp.ts'

type QueryValue = string | string[] | undefined

/** What the page's forms put into its address when they return to it. */
export type EventPageQuery = {
  /** The id of a rejected form's input. */
  draft?: QueryValue
  /** Which form has just sent an email: `1` is the RSVP form, `other` the same for someone else, `link` resends a link. */
  sent?: QueryValue
  /** Asks for the RSVP form as this browser sent it. */
  again?: QueryValue
  /** A member's answer, `yes` or `no`; `later` if they have changed it too often. */
  said?: QueryValue
  /** The answer to the offer of future events. */
  chose?: QueryValue
}

type Visit = { actor: Actor; query: EventPageQuery; event: EventPageView; eventForViewer: EventPageView }

/** What the page adds until the event is over: the RSVP, and the way there. `stored` may be a draft, which no one can join. */
export async function loadUpcomingEvent({ actor, query, event, eventForViewer }: Visit, stored: EventPageView) {
  const loaded = await inParallel({
    nameChoice: isActiveRsvp(event.mine?.state) ? null : getOwnNameChoice(actor, event.id),
    rsvpDraft: query.again && actor.kind === 'visitor' ? loadFormAsSent(event) : currentFormDraft('rsvp', query.draft),
    resendDraft: currentFormDraft('rsvp-again', query.draft),
    sentTo: query.sent === 'link' ? currentSentForm('rsvp-again') : null,
    mailbox: env().mode === 'local' ? paths.localMail() : null,
    rsvpLink: getMyRsvpLink(actor, event),
    undo: getMyUndoCancelPreview(actor, event),
    declined: event.mine ? null : getOwnDecline(actor, event.id),
    directions: getDirections(eventForViewer),
    venuePhoto: getVenuePhoto(eventForViewer),
    fromEarlierEvents: event.hasNotes ? null : getCarryOversAndLastHighlights(event.id),
  })

  // A cookie may remember a guest's RSVP. Ignore it right after the RSVP form was sent, to show the form's result.
  const ignoresCookie = loaded.rsvpDraft || query.sent === '1'
  const remembered = ignoresCookie ? null : await getRememberedSeat(actor, await currentCookies(), event.id)
  const hasOtherContent = Boolean(query.again || remembered || loaded.rsvpDraft || loaded.resendDraft)
  const code = await loadCodeStep(event, { actor, query, hasOtherContent })

  // Once the event is live, `join` has the way to join online instead.
  const join = await getJoinOption(actor, stored, remembered)
  const { onlineInstead } = join || !event.pools ? {} : await getCallAlternative(actor, event, remembered)

  return { ...loaded, remembered, code, join, onlineInstead, meetingIsOpen: isMeetingTime(stored, new Date()) }
}
