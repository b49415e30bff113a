import { cookieName, readCookie, setCookie } from '#lib/auth/cookies'
import { daySeconds } from '#lib/time/lengths'

// After “Save my seat”, a cookie stores the invitation's token. It grants no more than the link in the email does.

/** The Set-Cookie line that remembers an invitation, until a week after its event. */
export function makeInvitationCookie(event: { id: string; endsAt: Date }, token: string): string {
  return setCookie(`seat-${event.id}`, token, (event.endsAt.getTime() - Date.now()) / 1000 + 7 * daySeconds)
}

/** Reads the token in an event's seat cookie, without verifying it. */
export function readInvitationCookie(header: string | null, eventId: string): string | null {
  return readCookie(header, `seat-${eventId}`)
}

export function hasInvitationCookie(header: string | null): boolean {
  return header?.includes(cookieName('seat-')) ?? false
}
