import { beforeEach, expect, it } from 'vitest'
import { cookieName, readCookie, setCookie } from '#lib/auth/cookies'
import { browserHashOf, identifyBrowser } from '#lib/http/browser-identity'
import { useEnv } from '#tests/support/runner/env'

beforeEach(() => {
  useEnv()
})

const pair = (line: string) => line.split(';')[0] ?? ''

it('reads back any value that it sets', () => {
  for (const value of ['simple', 'a=b; c, "d"', 'é ☕', '']) {
    const line = setCookie('session', value, 60)
    expect(line).toContain('; Path=/; HttpOnly; SameSite=Lax; Max-Age=60')
    expect(readCookie(`other=1; ${pair(line)}; more=2`, 'session')).toBe(value)
  }
})

it('is Secure and host-only on https, and named after the data folder', () => {
  expect(cookieName('session')).toBe('quorum-test0000-session')
  expect(setCookie('session', 'x', 60)).not.toContain('Secure')
  useEnv({ siteUrl: 'https://meet.example.org', instance: 'other' })
  expect(cookieName('session')).toBe('__Host-quorum-other-session')
  expect(setCookie('session', 'x', 60)).toMatch(/; Secure$/)
})

it.each([null, '', 'quorum-test0000-session', 'xquorum-test0000-session=1', 'quorum-test0000-session=%E0%A4%A'])(
  'reads nothing from %j',
  (header) => expect(readCookie(header, 'session')).toBeNull(),
)

it.each([
  ['first', 'first'],
  ['', ''],
  ['%E0%A4%A', null],
  ['%2541+"b"=', '%41+"b"='],
])('reads only the first of two cookies with one name, %j, and decodes it once', (first, value) => {
  const name = cookieName('session')
  expect(readCookie(`bare; other=%; ${name}=${first};${name}=second`, 'session')).toBe(value)
})

it('identifies browsers by a value that is stored only as a hash', () => {
  const fresh = identifyBrowser(null)
  expect(fresh.cookie).toMatch(/Max-Age=31536000/)
  const again = identifyBrowser(pair(fresh.cookie ?? ''))
  expect(again).toEqual({ hash: fresh.hash, cookie: null })
  expect(fresh.cookie).not.toContain(fresh.hash)
  expect(identifyBrowser(null).hash).not.toBe(fresh.hash)
  expect(browserHashOf(null)).toBeNull()
  expect(browserHashOf('quorum-test0000-browser=short')).toBeNull()
})
