import { parseCookie } from 'cookie'
import { env } from '#lib/env'

const isHttpsSite = () => env().siteUrl.startsWith('https:')

/** A cookie's full name. The site's instance id in it keeps two local sites from overwriting each other's cookies. */
export function cookieName(name: string): string {
  return `${isHttpsSite() ? '__Host-' : ''}quorum-${env().instance}-${name}`
}

/** A Set-Cookie line: HttpOnly, SameSite=Lax, Secure on https. `maxAge` is in seconds; 0 deletes the cookie. */
export function setCookie(name: string, value: string, maxAge: number): string {
  // Not translated: a header.
  const flags = `Path=/; HttpOnly; SameSite=Lax; Max-Age=${Math.floor(maxAge)}${isHttpsSite() ? '; Secure' : ''}`
  return `${cookieName(name)}=${encodeURIComponent(value)}; ${flags}`
}

/** The first cookie of this name. Null if its encoding is broken, where the library would return it undecoded. */
export function readCookie(header: string | null, name: string): string | null {
  const encoded = parseCookie(header ?? '', { decode: String })[cookieName(name)]
  try {
    return encoded === undefined ? null : decodeURIComponent(encoded)
  } catch {
    return null
  }
}
