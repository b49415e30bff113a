import { z } from 'zod'
import { meetingUrlOf, withOnlyPlaceOrMeetingLink } from '#domains/events/rules'
import { guestState, isActiveRsvp, type StateColumns } from '#domains/events/rules-guest-state'
import { meetingOpensAt } from '#domains/events/rules-meeting-time'
import type { EventStatus } from '#domains/events/rules-status'
import type { TokenScope } from '#lib/auth/token'
import { operation } from '#lib/http/handler/api-operation'
import { perLanguage } from '#lib/language'
import { linkToken, optionalBoolean } from '#lib/text/schemas'
import { hourMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** Who joins by pressing Join. */
export type Joiner = {
  name: string
  /** A signed-in member is always themselves, also with someone else's link. */
  signedIn: boolean
  /**
   * The name to join the board with. For a link without the seat it is empty, so that the board asks, if an organizer
   * has hidden the name or the link was used before.
   */
  boardName: string
}

/** How a guest gets to their RSVP page: straight, or by email. `email` is null if the server knows it from a cookie. */
export type WayToRsvpPage = { rsvpPath: string } | { email: string | null }

/** For a viewer who can't get into the call: the way to “Join online instead”, or else the reason. */
export type CallAlternative = { onlineInstead?: WayToRsvpPage; whyNoCall?: string }

/** What the main button of a page does while it is time for the meeting. */
export type JoinOption =
  /** Joins with a guest's personal link. `details`, such as a passcode, are set if the page has no other way to them. */
  | ({ kind: 'personal-link'; token: string; details?: string } & Joiner)
  /** Opens the call's own URL, which organizers and moderators may see. */
  | { kind: 'call'; url: string }
  /** Emails a guest their personal link. `email` is null if the server knows it from a cookie. */
  | { kind: 'email-link'; email: string | null }
  /** Leads to the forms that save a seat, or email its link again. */
  | { kind: 'get-link' }
  | ({ kind: 'board' } & CallAlternative)

/** How long the online meeting stays open after the event is over, so that guests can reconnect if it runs late. */
export const staysOpenMs = hourMs

/** The scope of a personal meeting link's token. It omits the email address, so the link survives an address change. */
export function meetingLinkTokenScope(rsvp: { eventId: string; generation: number }): TokenScope {
  return { purpose: 'join', subject: rsvp.eventId, generation: rsvp.generation }
}

/** The reason why a guest's personal meeting link does not lead to the meeting right now. */
export type JoinBarrier =
  'event-canceled' | 'over' | 'canceled' | 'unapproved' | 'waitlisted' | 'in-person' | 'early' | 'no-address'

type Seat = StateColumns & { mode: string | null; person: { removedAt: Date | null } }
type Meeting = {
  status: EventStatus
  mode: string
  place: string | null
  joinUrl: string | null
  separateSeats: boolean
  startsAt: Date
  overAt: Date
}

export function meetingUrlOrRefusalOf(
  rsvp: Seat,
  fullEvent: Meeting,
  now: Date,
): { to: string } | { barrier: JoinBarrier } {
  const event = withOnlyPlaceOrMeetingLink(fullEvent, rsvp.mode)
  if (event.status === 'cancelled') return { barrier: 'event-canceled' }
  if (event.overAt.getTime() + staysOpenMs <= now.getTime()) return { barrier: 'over' }
  const state = guestState(rsvp, rsvp.person)
  if (!isActiveRsvp(state)) return { barrier: 'canceled' }
  if (state !== 'going') return { barrier: state === 'to-approve' ? 'unapproved' : 'waitlisted' }
  if (event.mode === 'in-person') return { barrier: 'in-person' }
  if (now < meetingOpensAt(event)) return { barrier: 'early' }
  const to = meetingUrlOf(event)
  return to === null ? { barrier: 'no-address' } : { to }
}

export const joinBarrierMessages = perLanguage(
  (): Readonly<Record<JoinBarrier, string>> => ({
    'event-canceled': t('This event is canceled.'),
    over: t('This event is over.'),
    canceled: t('Your RSVP is canceled, so you can’t join this event.'),
    unapproved: t('An organizer still has to approve your RSVP. We’ll email you.'),
    waitlisted: t('You’re on the waitlist. If a seat opens up for you, we’ll email you.'),
    'in-person': t('Your seat is in person, so there’s nothing to join online.'),
    early: t('The meeting isn’t open yet.'),
    'no-address': t('An organizer still has to add the meeting. Try again in a few minutes.'),
  }),
)

export const joinMeeting = operation({
  method: 'POST',
  path: '/api/join/{token}',
  tag: 'events',
  access: 'link-holders',
  summary:
    'Marks a guest as here and returns the address of the online meeting, with the token from their personal link. Works from 15 minutes before the start until an hour after the end.',
  form: true,
  params: z.object({ token: linkToken }),
  body: z.object({
    someoneElse: optionalBoolean.describe(
      'For someone who got the link from its owner. Marks no one as here. A browser that remembers the owner forgets all its people.',
    ),
  }),
  examples: [{}, { someoneElse: true }],
  answers: { 200: z.strictObject({ to: z.string() }) },
  refusals: {
    404: ['bad-link'],
    409: ['event-cancelled', 'event-over', 'no-seat', 'seat-in-person', 'too-early', 'no-meeting-yet'],
  },
})
