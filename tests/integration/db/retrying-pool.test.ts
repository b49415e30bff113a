import { expect, it, onTestFinished } from 'vitest'
import { connectionOptions } from '#lib/db/connection'
import { RetryingPool } from '#lib/db/retrying-pool'
import { databaseUrl } from '#tests/support/database/database'

const limitMs = 100

function aPool(): RetryingPool {
  const pool = new RetryingPool({ ...connectionOptions(databaseUrl, 'quorum-test'), max: 1 })
  onTestFinished(() => pool.end())
  return pool
}

/** Starts the work with a short time limit for its first try only, and blocks the event loop past that limit. */
function whileBusy<T>(pool: RetryingPool, work: () => Promise<T>): Promise<T> {
  const usual = pool.options.connectionTimeoutMillis
  pool.options.connectionTimeoutMillis = limitMs
  const started = work()
  pool.options.connectionTimeoutMillis = usual
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3 * limitMs)
  return started
}

it('opens a connection although the process was too busy to answer in time', async () => {
  const pool = aPool()
  expect((await whileBusy(pool, () => pool.query('SELECT 1 AS one'))).rows).toEqual([{ one: 1 }])
})

it('keeps waiting for a connection that the busy process could not give back', async () => {
  const pool = aPool()
  const first = await pool.connect()
  const waiting = whileBusy(pool, () => pool.connect())
  // Timers fire in order, so this one comes after the pool's.
  setTimeout(() => first.release(), limitMs)
  const second = await waiting
  second.release()
  expect(second).toBe(first)
})

it('gives up if no connection becomes free', async () => {
  const pool = aPool()
  const taken = await pool.connect()
  pool.options.connectionTimeoutMillis = limitMs
  await expect(pool.connect().finally(() => taken.release())).rejects.toThrow('timeout exceeded')
})
