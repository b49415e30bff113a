import { createHash, randomBytes } from 'node:crypto'
import { readCookie, setCookie } from '#lib/auth/cookies'
import { daySeconds } from '#lib/time/lengths'

/**
 * A browser, identified by a random cookie. `hash` is the cookie's hash, which the database stores. `cookie` is a
 * Set-Cookie line if the browser has no such cookie yet.
 */
export type Browser = { hash: string; cookie: string | null }

const name = 'browser'
const hashOf = (value: string) => createHash('sha256').update(value).digest('base64url')

/** Reads the browser's cookie, or makes a new one. This ties form drafts and emailed codes to their browser. */
export function identifyBrowser(header: string | null): Browser {
  const known = readCookie(header, name)
  if (known && /^[\w-]{20,64}$/.test(known)) return { hash: hashOf(known), cookie: null }
  const value = randomBytes(18).toString('base64url')
  return { hash: hashOf(value), cookie: setCookie(name, value, 365 * daySeconds) }
}

export function browserHashOf(header: string | null): string | null {
  const browser = identifyBrowser(header)
  return browser.cookie === null ? browser.hash : null
}
