import { parseCookie } from 'cookie'
import { cookieName, setCookie } from '#lib/auth/cookies'
import { actorOfCookieHeader } from '#lib/auth/session'
import { signOut } from './commands.ts'

/**
 * Forgets a browser's people, so that its next user is none of them: ends its session, and returns the Set-Cookie lines
 * that delete it, and the browser's guests, seats and invitations at all events. RSVPs and boards don't change.
 */
export async function forgetBrowser(cookies: string | null): Promise<string[]> {
  await signOut(await actorOfCookieHeader(cookies))

  const prefix = cookieName('')
  const atEvents = Object.keys(parseCookie(cookies ?? ''))
    .flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []))
    .filter((name) => /^(?:guest|rsvp|seat)-[0-9a-f-]{36}$/.test(name))

  // A seat's anonymous texts and the drafts of forms belong to the browser's id.
  return ['session', 'browser', ...atEvents].map((name) => setCookie(name, '', 0))
}

/** The Set-Cookie lines that forget one of a browser's two people at an event, so that they are never merged. */
export function forgetOneAtEvent(which: 'guest' | 'seat', eventId: string): string[] {
  const prefixes = which === 'guest' ? ['guest'] : ['rsvp', 'seat']
  return prefixes.map((prefix) => setCookie(`${prefix}-${eventId}`, '', 0))
}
