import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { sessionCookie, sessionIdFromCookie } from '#lib/auth/session'
import { sessionCookieSeconds } from '#lib/auth/session-length'
import { newId } from '#lib/ids'
import { useEnv } from '#tests/support/runner/env'

beforeEach(() => vi.useFakeTimers({ toFake: ['Date'] }))
afterEach(() => vi.useRealTimers())

it('reads a session from its cookie each time, until it ends', async () => {
  useEnv()
  const id = newId()
  const [cookie = ''] = (await sessionCookie(id)).split(';')
  expect([await sessionIdFromCookie(cookie), await sessionIdFromCookie(cookie)]).toEqual([id, id])
  expect(await sessionIdFromCookie(cookie.slice(0, -4))).toBeNull()
  vi.setSystemTime(Date.now() + (sessionCookieSeconds + 60) * 1000)
  expect(await sessionIdFromCookie(cookie)).toBeNull()
})

it('does not accept a cookie that another key has signed, even if it was valid before', async () => {
  useEnv()
  const [cookie = ''] = (await sessionCookie(newId())).split(';')
  expect(await sessionIdFromCookie(cookie)).not.toBeNull()
  useEnv({ secret: 'another-key-of-the-site-that-is-long' })
  expect(await sessionIdFromCookie(cookie)).toBeNull()
})
