import type { ServerResponse } from 'node:http'
import { Client } from 'pg'
import { afterEach, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { renderMetrics } from '#domains/health/prometheus-metrics'
import { runHealthChecks } from '#domains/health/queries'
import { sessionCookie } from '#lib/auth/session'
import { db, disconnect, transaction } from '#lib/db/client'
import { withRequestContext } from '#lib/http/request-context'
import { markStopping } from '#lib/http/server/shutdown-flag'
import { newId } from '#lib/ids'
import { livenessLockNamespace } from '#lib/jobs/dead-worker-detection'
import { enqueueJob } from '#lib/jobs/queue'
import { type RunningWorker, startWorker } from '#lib/jobs/worker'
import { aMember } from '#tests/integration/support/board'
import { databaseUrl } from '#tests/support/database/database'
import { allowOutageLog } from '#tests/support/runner/strict-log'
import { GET } from '../../../app/api/health/route.ts'

allowOutageLog()

let worker: RunningWorker | undefined
const begin = () => startWorker({ 'board-closed': async () => undefined })

/** With time for a busy machine. Only the route keeps the real limit. */
const healthNow = () => runHealthChecks(60_000)

afterEach(async () => {
  vi.restoreAllMocks()
  markStopping(false)
  await worker?.stop()
  worker = undefined
})

// The first query of a process on a busy machine may exceed the time limit of the health check.
beforeAll(() => db().$queryRaw`SELECT 1`)

/** The route's response, for monitoring on this machine or for a remote client. */
async function ask(loopback: boolean, cookie = '') {
  const request = new Request('http://127.0.0.1:3000/api/health', { headers: { cookie } })
  const context = { response: {} as ServerResponse, address: '203.0.113.9', loopback, nonce: '' }
  const response = await withRequestContext(context, () => GET(request, { params: Promise.resolve({}) }))
  const said = (await response.json()) as object
  return { status: response.status, retryAfter: response.headers.get('retry-after'), said }
}

it('is degraded without a worker, and ok with one', async () => {
  expect(await healthNow()).toMatchObject({ status: 'degraded', database: 'up', worker: 'down' })
  worker = await begin()
  expect(await healthNow()).toMatchObject({ status: 'ok', worker: 'up', queue: { waiting: 0, failed: 0, oldest: 0 } })
})

it('ignores workers of other databases on the server', async () => {
  const other = new Client({ connectionString: Object.assign(new URL(databaseUrl), { pathname: '/postgres' }).href })
  await other.connect()
  await other.query('SELECT pg_advisory_lock_shared($1, 1)', [livenessLockNamespace])
  expect(await healthNow()).toMatchObject({ status: 'degraded', worker: 'down' })
  await other.end()
})

it('is degraded if a job has waited for more than five minutes', async () => {
  worker = await begin()
  await transaction((tx) =>
    enqueueJob(tx, 'board-closed', { boardId: newId() }, { runAt: new Date(Date.now() + 60_000) }),
  )
  expect(await healthNow()).toMatchObject({ status: 'ok', queue: { waiting: 0 } })
  // Locked, or the test's own worker would take it.
  await db().$executeRaw`
    UPDATE graphile_worker._private_jobs SET run_at = now() - interval '301 seconds', locked_at = now(), locked_by = 'somebody'`
  const health = await healthNow()
  expect(health).toMatchObject({ status: 'degraded', worker: 'up', queue: { waiting: 1 } })
  expect(health.queue?.oldest).toBeGreaterThan(300)
})

it('stays healthy while messages wait for a slow webhook', async () => {
  await aSignOfLife()
  const options = { webhookId: newId(), runAt: new Date(Date.now() - 600_000) }
  await transaction((tx) => enqueueJob(tx, 'send-webhook', { deliveryId: newId() }, options))

  expect(await healthNow()).toMatchObject({ status: 'ok', worker: 'up', queue: { waiting: 1, oldest: 0 } })
})

/** A connection that makes a worker seem alive until it ends. */
async function aSignOfLife(): Promise<Client> {
  const holder = new Client({ connectionString: databaseUrl })
  await holder.connect()
  onTestFinished(() => holder.end())
  await holder.query('SELECT pg_advisory_lock_shared($1, 1)', [livenessLockNamespace])
  return holder
}

it('ignores a worker that is alive but takes no jobs', async () => {
  await aSignOfLife()
  await transaction((tx) => enqueueJob(tx, 'board-closed', { boardId: newId() }))
  expect(await healthNow()).toMatchObject({ status: 'ok', worker: 'up' })
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET run_at = now() - interval '61 seconds'`
  expect(await healthNow()).toMatchObject({ status: 'degraded', worker: 'down', queue: { waiting: 1 } })
  // While it is busy, other jobs may wait.
  await transaction((tx) => enqueueJob(tx, 'board-closed', { boardId: newId() }))
  await db().$executeRaw`
    UPDATE graphile_worker._private_jobs SET locked_at = now(), locked_by = 'it' WHERE run_at > now() - interval '1 minute'`
  expect(await healthNow()).toMatchObject({ status: 'ok', worker: 'up', queue: { waiting: 2 } })
})

/** Runs SQL as the database's owner, to whom restrictions do not apply. */
async function asOwner(text: string) {
  const owner = new Client({ connectionString: databaseUrl, options: '-c default_transaction_read_only=off' })
  await owner.connect()
  await owner.query(text)
  await owner.end()
}

/** Reads the health after the cache has expired. */
let moment = 1e9
async function readLater() {
  moment += 5_001
  vi.spyOn(performance, 'now').mockReturnValue(moment)
  return healthNow()
}

const fine = { status: 'ok', database: 'up', worker: 'up' }
const refused = { status: 'degraded', database: 'read-only', worker: 'up' }

it('is degraded while the database is read-only, and checks only occasionally', async () => {
  worker = await begin()
  // The worker restarts if it opens a connection that is read-only.
  const standIn = await aSignOfLife()
  const name = new URL(databaseUrl).pathname.slice(1)
  expect(await readLater()).toMatchObject(fine)
  await asOwner(`ALTER DATABASE ${name} SET default_transaction_read_only = on`)
  await disconnect()
  try {
    expect(await healthNow()).toMatchObject(fine)
    expect(await readLater()).toMatchObject(refused)
    expect(await ask(true)).toMatchObject({ status: 200, said: refused })
    expect(await ask(false)).toMatchObject({ status: 200, said: { status: 'degraded' } })
  } finally {
    await asOwner(`ALTER DATABASE ${name} RESET default_transaction_read_only`)
    await disconnect()
  }
  expect(await healthNow()).toMatchObject(refused)
  await standIn.end()
  await expect.poll(readLater, { timeout: 30_000 }).toMatchObject(fine)
})

it('is degraded while the disk is full', async () => {
  worker = await begin()
  await asOwner(`
    CREATE FUNCTION disk_full() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION USING ERRCODE = ''53100''; END';
    CREATE EVENT TRIGGER disk_full ON ddl_command_start EXECUTE FUNCTION disk_full()`)
  try {
    expect(await readLater()).toMatchObject({ ...refused, problems: [{ check: 'disk' }] })
    expect((await renderMetrics()).text).toContain('\nquorum_database_writable 0\n')
    expect((await ask(false)).said).toEqual({ status: 'degraded' })
  } finally {
    await asOwner('DROP EVENT TRIGGER disk_full; DROP FUNCTION disk_full')
  }
  expect(await readLater()).toMatchObject(fine)
})

it('counts failed jobs separately from waiting ones', async () => {
  worker = await begin()
  await transaction((tx) =>
    enqueueJob(tx, 'board-closed', { boardId: newId() }, { runAt: new Date(Date.now() + 60_000) }),
  )
  await db().$executeRaw`
    UPDATE graphile_worker._private_jobs SET run_at = now() - interval '301 seconds', attempts = max_attempts`
  expect(await healthNow()).toMatchObject({ status: 'ok', queue: { waiting: 0, failed: 1, oldest: 0 } })
})

it('reports that it is stopping', async () => {
  worker = await begin()
  expect((await ask(true)).status).toBe(200)
  markStopping()
  expect(await ask(true)).toMatchObject({ status: 503, retryAfter: '5', said: { status: 'stopping' } })
})

it('is down if the database is unavailable or does not respond', async () => {
  const holder = new Client({ connectionString: databaseUrl })
  await holder.connect()
  await holder.query('BEGIN')
  await holder.query('LOCK TABLE graphile_worker._private_jobs IN ACCESS EXCLUSIVE MODE')
  // Not on the holder's connection: in a transaction, the list of connections stays as it was first read.
  const cut = () => db().$executeRaw`
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND datname = current_database()`
  const lost = ask(true)
  await expect.poll(cut, { interval: 20 }).toBe(1)
  const down = { status: 'down', database: 'down', worker: 'unknown', queue: null }
  expect(await lost).toMatchObject({ status: 503, retryAfter: '5', said: down })
  expect(await ask(true)).toMatchObject({ status: 503, said: down })
  await holder.end()
})

it('does not blame the database while this process is too busy to read its answer', async () => {
  // Opens its connections.
  await healthNow()
  const asked = runHealthChecks(3_000)
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_100)
  expect(await asked).toMatchObject({ database: 'up' })
})

it('shows details only to organizers and on this machine', async () => {
  const cookieOf = async (role: 'member' | 'organizer') => {
    const { claim } = await aMember('Ana', role)
    return (await sessionCookie(claim.sessionId ?? '')).split(';')[0] ?? ''
  }
  const all = ['status', 'process', 'database', 'worker', 'queue', 'problems', 'freeBytes', 'lastBackupAt']
  expect(await ask(false)).toEqual({ status: 200, retryAfter: null, said: { status: 'degraded' } })
  expect((await ask(false, await cookieOf('member'))).said).toEqual({ status: 'degraded' })
  expect(Object.keys((await ask(false, await cookieOf('organizer'))).said)).toEqual(all)
  expect(Object.keys((await ask(true)).said)).toEqual(all)
})
