import { checkEventAcceptsRsvps, checkRsvpDeadline, rsvpDeadline } from '#domains/events/rules'
import { type EventState, isPublicEvent } from '#domains/events/rules-status'
import { fail, ok, type Result, wrongField } from '#lib/result'
import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** An event can be announced while it is published and not over. */
export function checkMayAnnounceEvent(event: EventState, now: Date): Result<null> {
  if (!isPublicEvent(event))
    return fail('conflict', 'not-published', t('Publish the event first, then email subscribers.'))
  return checkEventAcceptsRsvps(event, now)
}

/** Checks that an invitation sent this many days before the start lies in the future, and before RSVPs close. */
export function checkInvitationLeadTime(
  event: { startsAt: Date; rsvpHours: number | null },
  days: number,
  now: Date,
): Result<null> {
  const at = new Date(event.startsAt.getTime() - days * dayMs)
  if (at <= now) return wrongField('inviteDays', t('That’s in the past. Enter fewer days, or send it now.'))
  return checkRsvpDeadline(event, at).ok
    ? ok(null)
    : wrongField('inviteDays', t('RSVPs are closed by then. Enter more days.'))
}

/** Whether an email can still offer a seat, or a place on the waitlist. */
export function takesNewRsvps(event: EventState & { startsAt: Date; rsvpHours: number | null }, now: Date): boolean {
  return checkEventAcceptsRsvps(event, now).ok && checkRsvpDeadline(event, now).ok
}

type RsvpTimes = { startsAt: Date; rsvpHours: number | null }

/** After this, an email brings no one to the event. */
const rsvpCloseOf = (event: RsvpTimes): Date => rsvpDeadline(event) ?? event.startsAt

/** Whether the RSVP deadline, or else the start, has passed while an email waited. Its offer of a seat comes too late then. */
export function haveRsvpsClosedSince(event: RsvpTimes, queuedAt: Date | undefined, now: Date): boolean {
  return (queuedAt ?? now) < rsvpCloseOf(event) && rsvpCloseOf(event) <= now
}

/** By when an email must arrive to bring someone to the event. Null if that has passed, or the event takes no RSVPs. */
export function upcomingRsvpCloseOf(event: EventState & RsvpTimes, now: Date): Date | null {
  return takesNewRsvps(event, now) ? rsvpCloseOf(event) : null
}
