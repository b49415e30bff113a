import { daySeconds } from '#lib/time/lengths'
import { readCookie, setCookie } from './cookies.ts'
import { isEqualInConstantTime, signWithSiteKey } from './site-key.ts'

const name = 'known'
const yearSeconds = 365 * daySeconds
const signatureOf = (email: string) => signWithSiteKey('known-browser', email).toString('base64url')

/**
 * A Set-Cookie line that marks a browser as having signed in with this email address. Such a browser has its own rate
 * limit for sign-in emails, so a stranger who uses up the address's shared limit can't lock its owner out.
 */
export function knownBrowserCookie(email: string): string {
  return setCookie(name, signatureOf(email), yearSeconds)
}

/** Whether the Cookie header shows that this browser has signed in with this email address before. */
export function hasSignedInBefore(header: string | null, email: string): boolean {
  const signature = readCookie(header, name)
  return signature !== null && isEqualInConstantTime(Buffer.from(signature), Buffer.from(signatureOf(email)))
}
