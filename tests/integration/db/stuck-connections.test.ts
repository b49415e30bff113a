import type pg from 'pg'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newClient } from '#lib/db/connection'
import { checkLiveness } from '#lib/db/liveness-check'
import { isOutage } from '#lib/db/outage'
import { StuckConnections } from '#lib/db/stuck-connections'
import { env } from '#lib/env'
import { startDatabaseRelay } from '#tests/support/database/database-relay'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

async function open(url = env().directUrl): Promise<pg.Client> {
  const client = newClient(url, 'quorum-test')
  await client.connect()
  onTestFinished(() => client.end())
  return client
}

const idleBackends = async () => (await checkLiveness(env())).idleBackends

it('closes a connection whose query was lost, but neither an idle one nor one that waits for a lock', async () => {
  const relay = await startDatabaseRelay(env().directUrl)
  onTestFinished(() => relay.close())
  const [holder, waiter, stuck] = await Promise.all([open(), open(), open(relay.url)])

  await holder.query('SELECT pg_advisory_lock(1)')
  const locked = waiter.query('SELECT pg_advisory_lock(1)')

  let idle: number[] = []
  await vi.waitFor(
    async () => {
      idle = await idleBackends()
      expect(idle).toEqual(expect.arrayContaining([holder.processID, stuck.processID]))
      expect(idle).not.toContain(waiter.processID)
    },
    { timeout: 30_000 },
  )
  relay.swallow()
  const lost = stuck.query('SELECT 1').catch(isOutage)

  const connections = new StuckConnections()
  connections.closeConfirmed(idle, 0)
  connections.closeConfirmed(idle, 4_999)
  expect(stuck.connection.stream.destroyed).toBe(false)

  connections.closeConfirmed(idle, 5_000)
  expect(await lost).toBe(true)

  await holder.query('SELECT pg_advisory_unlock(1)')
  await expect(locked).resolves.toMatchObject({ rowCount: 1 })
})

it('leaves a connection open that is seen with another query each time', async () => {
  const busy = await open()
  const connections = new StuckConnections()

  for (const now of [0, 5_000, 10_000]) {
    const answer = busy.query('SELECT 1')
    connections.closeConfirmed([busy.processID], now)
    await expect(answer).resolves.toMatchObject({ rowCount: 1 })
  }
})

it('counts a refusal as an answer of the database', async () => {
  const url = Object.assign(new URL(env().directUrl), { pathname: '/no-such-database' })

  expect(await checkLiveness({ databaseUrl: url.href, directUrl: url.href })).toEqual({
    answers: true,
    idleBackends: [],
  })
})
