import { readCookie, setCookie } from '#lib/auth/cookies'
import { daySeconds } from '#lib/time/lengths'
import { type Theme, themes } from './color-themes.ts'

const name = 'theme'

export function themeOf(header: string | null): Theme {
  const known = readCookie(header, name)
  return themes.find((theme) => theme === known) ?? 'system'
}

/** A Set-Cookie line that keeps the theme for a year; `system` deletes the cookie. */
export function themeCookie(theme: Theme): string {
  return theme === 'system' ? setCookie(name, '', 0) : setCookie(name, theme, 365 * daySeconds)
}

/** The path of the page that a form was sent from; null if unknown or on another site. */
export function refererPathOf(referer: string | null, host: string | null): string | null {
  if (!referer || !host || !URL.canParse(referer)) return null
  const url = new URL(referer)
  return url.host === host ? `${url.pathname}${url.search}` : null
}
