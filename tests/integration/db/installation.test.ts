import { expect, it, vi } from 'vitest'
import { getOrCreateInstallationId } from '#lib/db/installation-id-for-cookies'
import { aMember } from '#tests/integration/support/board'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

const anHour = 3_600_000

it('keeps the id that was offered first', async () => {
  expect(await getOrCreateInstallationId('first')).toBe('first')
  expect(await getOrCreateInstallationId('second')).toBe('first')
})

it('gives servers that start together the same id', async () => {
  const agreed = await Promise.all(['a', 'b', 'c', 'd'].map((id) => getOrCreateInstallationId(id, anHour)))
  expect(new Set(agreed).size).toBe(1)
})

it('lets the server whose people are signed in go first, even if it starts later', async () => {
  await aMember()
  const newcomer = getOrCreateInstallationId('new', anHour)
  const asked = `SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND query LIKE '%FROM "public"."Session"%' AND pid <> pg_backend_pid()`
  await vi.waitFor(async () => expect(await rowsOf(databaseUrl, asked)).not.toEqual([]), { timeout: 60_000 })
  expect(await getOrCreateInstallationId('earlier')).toBe('earlier')
  expect(await newcomer).toBe('earlier')
})

it('goes on by itself if that server never starts', async () => {
  await aMember()
  expect(await getOrCreateInstallationId('new', 1)).toBe('new')
})
