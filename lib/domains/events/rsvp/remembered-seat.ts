import type { RememberedSeat } from '#domains/events/invitations/view'
import {
  findPersonalMeetingPath,
  findSeatOfMeetingLink,
  resolveJoinLink,
} from '#domains/events/meeting-links/meeting-links'
import { guestState } from '#domains/events/rules-guest-state'
import type { Actor } from '#lib/auth/actor'
import { makeSeatCookie, readSeatCookie, type SeatClaim, withEarlierAdmission } from '#lib/auth/seat-cookie'
import { db } from '#lib/db/client'
import { resolveRsvpLink } from './commands.ts'
import { findRsvpOfInvitationCookie, invitationStateOf } from './invitation.ts'

/** The RSVP that a cookie or link names. Null once it has ended, or its links were revoked. */
async function findActiveRsvp(seat: SeatClaim | null, eventId: string) {
  if (!seat) return null
  const where = { id: seat.rsvpId, generation: seat.generation, eventId, person: { removedAt: null } }
  const rsvp = await db().rsvp.findFirst({ where, include: { person: true } })
  if (!rsvp) return null

  const state = invitationStateOf(guestState(rsvp, rsvp.person))
  return state === 'ended' ? null : { ...rsvp, state }
}

/** The RSVP to this event that a visitor's browser remembers: its seat, or else an invitation's. Null for members. */
export async function getRememberedSeat(
  actor: Actor,
  cookies: string | null,
  eventId: string,
): Promise<RememberedSeat | null> {
  if (actor.kind !== 'visitor') return null
  const seat = readSeatCookie(cookies, eventId)
  if (!seat) return findRsvpOfInvitationCookie(cookies, eventId)

  // If the seat has ended, an invitation's cookie may be that of the browser's last user.
  const rsvp = await findActiveRsvp(seat, eventId)
  if (!rsvp) return null

  const joinPath = seat.opensCall ? await findPersonalMeetingPath(eventId, rsvp.personId) : null
  const by = seat.opensCall ? 'seat-cookie' : 'invitation-cookie'
  return { name: rsvp.person.name, email: rsvp.person.email, state: rsvp.state, by, joinPath }
}

/** The event of a guest's link to the board, and the Set-Cookie line that names their seat. Null if the link is broken. */
export async function openSeatLink(
  actor: Actor,
  cookies: string | null,
  token: string,
): Promise<{ slug: string; cookie: string | null } | null> {
  const link = await resolveJoinLink(db(), token)
  if (!link) return null

  const seat = actor.kind === 'visitor' ? await findSeatOfMeetingLink(token, link.eventId) : null
  // Even a seat that has ended replaces the earlier one, or the board would open as the browser's last user.
  const named = seat && withEarlierAdmission(seat, readSeatCookie(cookies, link.eventId))
  return { slug: link.event.slug, cookie: named && makeSeatCookie(link.event, named) }
}

/** The Set-Cookie line with which a browser remembers the guest of an RSVP link. Null if the link has no RSVP. */
export async function seatCookieOfRsvpLink(token: string, cookies: string | null): Promise<string | null> {
  const link = await resolveRsvpLink(db(), token)
  if (!link.ok || !link.value.rsvp) return null

  const { eventId, rsvp } = link.value
  const seat = { rsvpId: rsvp.id, generation: rsvp.generation, opensCall: true, browser: null }
  return seatCookieFor(eventId, withEarlierAdmission(seat, readSeatCookie(cookies, eventId)))
}

/** The Set-Cookie line for a seat at the event with this id. */
export async function seatCookieFor(id: string, seat: SeatClaim): Promise<string> {
  return makeSeatCookie(await db().event.findUniqueOrThrow({ where: { id }, select: { id: true, endsAt: true } }), seat)
}

/** Whether a visitor's browser remembers the guest whose link to the call this is. */
export async function remembersGuestOfLink(actor: Actor, cookies: string | null, token: string): Promise<boolean> {
  const rsvp = await resolveJoinLink(db(), token)
  return rsvp !== null && (await getRememberedSeat(actor, cookies, rsvp.eventId))?.email === rsvp.person.email
}
