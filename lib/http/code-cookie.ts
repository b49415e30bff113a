import { cookieName, readCookie, setCookie } from '#lib/auth/cookies'

// Marks a browser that has sent an event's RSVP form, and hasn't entered the right code yet. The event's page then asks
// for that code, so the page cache must not answer. The cookie grants nothing.

export function makeCodeCookie(eventId: string, seconds: number): string {
  return setCookie(`code-${eventId}`, '1', seconds)
}

/** The Set-Cookie lines that delete the event's cookie: none if the browser doesn't have it. */
export function forgetCodeCookie(header: string | null, eventId: string): string[] {
  return hasCodeCookie(header, eventId) ? [setCookie(`code-${eventId}`, '', 0)] : []
}

export function hasCodeCookie(header: string | null, eventId: string): boolean {
  return Boolean(readCookie(header, `code-${eventId}`))
}

export function hasAnyCodeCookie(header: string | null): boolean {
  return header?.includes(cookieName('code-')) ?? false
}
