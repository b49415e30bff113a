import { isEqualInConstantTime, signWithSiteKey } from './site-key.ts'

/** The six-digit code of a sign-in or RSVP email. Derived from the request's id and the site key, so it is not stored. */
export function signInCodeFor(requestId: string): string {
  return String(signWithSiteKey('code', requestId).readUInt32BE(0) % 1_000_000).padStart(6, '0')
}

/** Whether the typed text is the code of this request. Ignores spaces. */
export function isSignInCodeFor(requestId: string, typed: string): boolean {
  return isEqualInConstantTime(Buffer.from(signInCodeFor(requestId)), Buffer.from(typed.replace(/\s/g, '')))
}
