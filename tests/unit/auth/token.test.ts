import { beforeEach, expect, it } from 'vitest'
import { isSignInCodeFor, signInCodeFor } from '#lib/auth/sign-in-code'
import { signWithSiteKey } from '#lib/auth/site-key'
import { checkToken, makeToken, readToken, type TokenScope } from '#lib/auth/token'
import { newId } from '#lib/ids'
import { linkToken } from '#lib/text/schemas'
import { useEnv } from '#tests/support/runner/env'

const scope: TokenScope = { purpose: 'rsvp', subject: 'an event ana@example.org', generation: 2 }
const now = new Date('2026-11-20T12:00:00Z')
const later = new Date('2026-12-01T12:00:00Z')
const id = newId()

const check = (text: string, given: TokenScope = scope, at = now) => {
  const token = readToken(text)
  return token ? checkToken(token, given, at) : 'unreadable'
}

beforeEach(() => {
  useEnv()
})

it('accepts a token until it expires', () => {
  const text = makeToken(id, later, scope)
  expect(readToken(linkToken.parse(text))).toMatchObject({ id, expiresAt: later })
  expect(check(text)).toBe('good')
  expect(check(text, scope, new Date(later.getTime() - 1))).toBe('good')
  expect(check(text, scope, later)).toBe('expired')
})

it('ends in a letter or digit, so that email programs keep the whole link; older tokens still work', () => {
  const made = Array.from({ length: 300 }, () => makeToken(newId(), later, scope))
  expect(made.filter((text) => !/[A-Za-z0-9]$/.test(text))).toEqual([])
  const earlier = made.map((text) => text.slice(0, -1))
  expect(earlier.filter((text) => check(text) !== 'good')).toEqual([])
})

it.each<[string, Partial<TokenScope>]>([
  ['purpose', { purpose: 'sign-in' }],
  ['subject', { subject: 'an event bo@example.org' }],
  ['older generation', { generation: 1 }],
  ['newer generation', { generation: 3 }],
])('rejects a token for another %s', (_what, other) => {
  expect(check(makeToken(id, later, scope), { ...scope, ...other })).toBe('bad')
})

it('rejects a token with a changed id, expiry, signature or key', () => {
  const text = makeToken(id, later, scope)
  const [, expiry = '', mac = ''] = text.split('.')
  expect(check(`${newId()}.${expiry}.${mac}`)).toBe('bad')
  expect(check(`${id}.${(parseInt(expiry, 36) + 86_400).toString(36)}.${mac}`)).toBe('bad')
  expect(check(`${id}.${expiry}.${mac.startsWith('A') ? 'B' : 'A'}${mac.slice(1)}`)).toBe('bad')
  expect(check(`${id}.${expiry}.${mac.slice(0, -4)}`)).toBe('bad')
  expect(check(text.toUpperCase().replace(mac.toUpperCase(), mac))).not.toBe('good')
  useEnv({ secret: 'another-site-key-that-is-long-too' })
  expect(check(text)).toBe('bad')
})

it.each([
  '',
  '.',
  '..',
  'a.b.c',
  `${id}.1`,
  `${id}.1.a.b`,
  `${id}.zzzzzzzzz.a`,
  `${id}.-1.a`,
  `${id}.1z!.a`,
  `${id}..a`,
])('does not parse %j', (text) => expect(readToken(text)).toBeNull())

it('signs the boundaries between parts', () => {
  expect(signWithSiteKey('a', 'bc', 'd')).not.toEqual(signWithSiteKey('a', 'b', 'cd'))
  expect(signWithSiteKey('ab')).not.toEqual(signWithSiteKey('a', 'b'))
  expect(signWithSiteKey('a', 'é')).not.toEqual(signWithSiteKey('a', 'e\u0301'))
})

it('makes a six-digit code for each request, and ignores spaces in it', () => {
  const codes = Array.from({ length: 300 }, () => signInCodeFor(newId()))
  expect(codes.every((code) => /^\d{6}$/.test(code))).toBe(true)
  expect(new Set(codes).size).toBeGreaterThan(290)
  const code = signInCodeFor(id)
  expect(isSignInCodeFor(id, `${code.slice(0, 3)} ${code.slice(3)}`)).toBe(true)
  expect(isSignInCodeFor(newId(), code)).toBe(false)
  expect(isSignInCodeFor(id, `${code}0`)).toBe(false)
  expect(isSignInCodeFor(id, '')).toBe(false)
})
