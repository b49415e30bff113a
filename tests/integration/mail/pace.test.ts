import { expect, it } from 'vitest'
import { reserveSendSlot } from '#domains/mail/store'
import { db, transaction } from '#lib/db/client'

it('gives each email a turn of its own, however many processes ask at once', async () => {
  await db().rateLimit.deleteMany()
  const waits = (await Promise.all(Array.from({ length: 20 }, () => reserveSendSlot(1)))).sort((a, b) => a - b)
  // A second apart, less the time that the questions took.
  for (const [at, wait] of waits.entries()) expect(wait).toBeLessThanOrEqual(at * 1_000)
  expect(waits.at(-1)).toBeGreaterThan(10_000)
  expect(new Set(waits.map((wait) => Math.round(wait / 1_000))).size).toBeGreaterThan(10)
})

it('lets an email go at once after a pause', async () => {
  await db().rateLimit.deleteMany()
  expect(await reserveSendSlot(1_000)).toBe(0)
  await db().rateLimit.updateMany({ data: { expire: Date.now() - 60_000 } })
  expect(await reserveSendSlot(0.01)).toBe(0)
  expect(await reserveSendSlot(0.01)).toBeGreaterThan(0)
})

it('counts the time that it waited for another process toward its turn', async () => {
  await reserveSendSlot(0.01)
  const blocked = `SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND datname = current_database()
    AND clock_timestamp() - query_start > interval '100 milliseconds'`
  const { wait } = await transaction(
    async (tx) => {
      await tx.$executeRaw`SELECT FROM "RateLimit" FOR UPDATE`
      const wait = reserveSendSlot(0.01)
      await expect.poll(() => db().$executeRawUnsafe(blocked)).toBe(1)
      // The next turn is now.
      await tx.$executeRaw`UPDATE "RateLimit" SET "expire" = floor(extract(epoch FROM clock_timestamp()) * 1000)`
      return { wait }
    },
    db(),
    { timeout: 60_000 },
  )
  expect(await wait).toBe(0)
})

it('does not wait for a clock that was ahead', async () => {
  await db().rateLimit.deleteMany()
  await reserveSendSlot(10)
  await db().rateLimit.updateMany({ data: { expire: Date.now() + 3_600_000 } })
  expect(await reserveSendSlot(10)).toBe(0)
  expect(await reserveSendSlot(10)).toBeLessThanOrEqual(100)
})

it('keeps to less than one email a second', async () => {
  await db().rateLimit.deleteMany()
  const nextTurn = async () => {
    await reserveSendSlot(0.1)
    return Number((await db().rateLimit.findFirstOrThrow()).expire)
  }
  const first = await nextTurn()
  expect((await nextTurn()) - first).toBe(10_000)
})
