import { normalizeSearchText } from '#domains/search/rules-words'
import type { TokenScope } from '#lib/auth/token'
import { fail, ok, type Result } from '#lib/result'
import { dayMs, hourMs, hourSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { type EventState, isPublicEvent } from './rules-status.ts'

/** The refusal for an event that does not exist or that the actor may not see. */
export function noSuchEvent(): ReturnType<typeof fail> {
  return fail('not-found', 'no-such-event', t('We can’t find that event.'))
}

export function invalidLinkError(): ReturnType<typeof fail> {
  return fail('not-found', 'bad-link', t('This link no longer works, or part of it is missing.'))
}

export function noSuchSeries(): ReturnType<typeof fail> {
  return fail('not-found', 'no-such-series', t('We can’t find that series.'))
}

export const eventIsCanceled = () => fail('conflict', 'event-cancelled', t('This event was canceled.'))
export const eventIsOver = () => fail('conflict', 'event-over', t('This event is over.'))

export function checkEventAcceptsRsvps(event: EventState, now: Date): Result<null> {
  if (!isPublicEvent(event)) return noSuchEvent()
  if (event.status === 'cancelled') return eventIsCanceled()
  if (now >= event.overAt) return eventIsOver()
  return ok(null)
}

/** When RSVPs close; null if they stay open until the end. */
export function rsvpDeadline({ startsAt, rsvpHours }: { startsAt: Date; rsvpHours: number | null }): Date | null {
  return rsvpHours === null ? null : new Date(startsAt.getTime() - rsvpHours * hourMs)
}

export const rsvpsClosed = (): Result<never> => fail('conflict', 'rsvps-closed', t('RSVPs are closed.'))

/** Checks that a new RSVP or an added plus-one comes before the RSVP deadline. */
export function checkRsvpDeadline(event: { startsAt: Date; rsvpHours: number | null }, at: Date): Result<null> {
  const deadline = rsvpDeadline(event)
  return deadline === null || at < deadline ? ok(null) : rsvpsClosed()
}

export function checkPlusOnes(event: { plusOnes: number }, plusOnes: number): Result<null> {
  if (plusOnes <= event.plusOnes) return ok(null)
  const message =
    event.plusOnes === 0
      ? t('You can’t bring anyone along to this event.')
      : t('You can bring up to {count, plural, one {# person} other {# people}}.', { count: event.plusOnes })
  return fail('invalid', 'invalid', message, { fields: { plusOnes: [message] } })
}

/** How often per hour someone may RSVP again after canceling. Each RSVP emails an address that may be a stranger's. */
const maxRejoinsPerHour = 6

/** Refuses someone who keeps canceling and RSVPing. `cancellations` is their cancellation emails in the last hour. */
export function checkMayRsvpAgain(cancellations: number): Result<null> {
  if (cancellations < maxRejoinsPerHour) return ok(null)
  const message = t('You’ve changed your RSVP too many times this hour. Try again later.')
  return fail('limited', 'too-many-changes', message, { retryAfter: hourSeconds })
}

export function meetingUrlOf(event: { mode: string; joinUrl: string | null }): string | null {
  return event.mode === 'in-person' ? null : event.joinUrl
}

/** The instructions for joining online, such as a passcode; empty for events in person. */
export function joinDetailsOf(event: { mode: string; joinDetails: string }): string {
  return event.mode === 'in-person' ? '' : event.joinDetails
}

/** The event as a guest attends it. With separate seats, it has only the place or only the link to join. */
export function withOnlyPlaceOrMeetingLink<E extends { mode: string; place: string | null; separateSeats: boolean }>(
  event: E & { joinUrl?: string | null; joinDetails?: string },
  mode: string | null,
): E {
  if (!event.separateSeats) return event
  return mode === 'online'
    ? { ...event, mode: 'online', place: null }
    : {
        ...event,
        mode: 'in-person',
        ...('joinUrl' in event && { joinUrl: null }),
        ...('joinDetails' in event && { joinDetails: '' }),
      }
}

/** RSVP links work until a day after the event. */
export function rsvpLinkExpiry(endsAt: Date): Date {
  return new Date(endsAt.getTime() + dayMs)
}

/** Whether an RSVP link is still valid. If the event was postponed, older links work until a day after its new end. */
export function isRsvpLinkValid(link: { expiresAt: Date }, event: { endsAt: Date }, now: Date): boolean {
  return now < link.expiresAt || now < rsvpLinkExpiry(event.endsAt)
}

/**
 * A guest's next iCalendar SEQUENCE. Calendars ignore a message unless it is higher than the last one (rule 8 in
 * docs/architecture.md).
 */
export function nextCalendarSequence(own: number, event: number): number {
  return Math.max(own + 1, event)
}

/** Like `nextCalendarSequence`, but keeps the SEQUENCE of a series regular who hasn't been sent a calendar invitation yet. */
export function nextCalendarSequenceIfInvited(
  rsvp: { sequence: number; invitationDue: boolean },
  event: number,
): number {
  return rsvp.invitationDue && rsvp.sequence < 0 ? rsvp.sequence : nextCalendarSequence(rsvp.sequence, event)
}

/**
 * Whether confirming an RSVP also signs the visitor in. It does so only on the first confirmation, within a day of the
 * request, and if the person has no privileged role and the visitor no session.
 */
export function shouldSignInOnRsvpConfirm(given: {
  first: boolean
  requestedAt: Date
  now: Date
  hasRole: boolean
  hasSession: boolean
}): boolean {
  const fresh = given.now.getTime() - given.requestedAt.getTime() < dayMs
  return given.first && fresh && !given.hasRole && !given.hasSession
}

/**
 * Whether an RSVP link is enough to change the guest's name or propose topics. A guest who has a role or has signed in
 * before must also be signed in, because the email with the link may have been forwarded.
 */
export function mayLinkActForGuest(given: {
  hasRole: boolean
  hasSignedIn: boolean
  isTheirs: boolean
  signsIn: boolean
}): boolean {
  return given.isTheirs || given.signsIn || !(given.hasRole || given.hasSignedIn)
}

/**
 * Whether the name typed with an email address differs from its owner's name, which suggests a different person. It is
 * stricter than the door's `isSameName`, since Confirm can ask.
 */
export function differsFromAccountName(person: { name: string }, typed: string): boolean {
  return person.name !== '' && typed !== '' && normalizeSearchText(person.name) !== normalizeSearchText(typed)
}

/** The scope of an RSVP link's token: one event and one email address. A new `generation` revokes it. */
export function rsvpTokenScope(link: { eventId: string; email: string; generation: number }): TokenScope {
  return { purpose: 'rsvp', subject: `${link.eventId} ${link.email}`, generation: link.generation }
}
