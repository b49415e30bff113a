import { Socket } from 'node:net'
import { Writable } from 'node:stream'
import { afterEach, expect, it, vi } from 'vitest'
import { workers } from '#domains/wire'
import { writeBackup } from '#lib/db/backup/backup'
import { boardDb, db, disconnect } from '#lib/db/client'
import { keepAliveMs } from '#lib/db/connection'
import { migrate } from '#lib/db/migrate/migrate'
import { retryDuringOutage } from '#lib/db/outage'
import { closeRateLimiters, limitEmailRequests } from '#lib/http/rate-limits'
import { startWorker } from '#lib/jobs/worker'
import { databaseUrl } from '#tests/support/database/database'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

afterEach(async () => {
  vi.restoreAllMocks()
  await closeRateLimiters()
})

it('enables TCP keepalive on every connection, to detect dead ones soon', async () => {
  await disconnect()
  const opened = vi.spyOn(Socket.prototype, 'connect')
  const probed = vi.spyOn(Socket.prototype, 'setKeepAlive')
  const worker = await startWorker(workers)
  await migrate(databaseUrl)
  await writeBackup(databaseUrl, new Writable({ write: (_part, _encoding, done) => done() }))
  for (const client of [db(), boardDb()]) await client.$queryRaw`SELECT 1`
  await limitEmailRequests('203.0.113.9')
  await worker.stop()
  expect(opened.mock.calls.length).toBeGreaterThan(8)
  expect(probed.mock.calls).toEqual(opened.mock.calls.map(() => [true, keepAliveMs]))
})

it('continues after an idle connection was lost', async () => {
  await limitEmailRequests('203.0.113.9')
  const idle = () => db().$queryRaw<{ pid: number }[]>`
    SELECT pid FROM pg_stat_activity WHERE application_name = 'quorum-limits' AND datname = current_database()`
  // The previous test's connection may still be listed.
  for (const { pid } of await idle()) await db().$executeRaw`SELECT pg_terminate_backend(${pid}::int)`
  await vi.waitFor(async () => expect(await idle()).toEqual([]), { timeout: 10_000 })
  // The backend is gone a moment before the pool hears of it; a request in between is answered with 503.
  expect(await retryDuringOutage(() => limitEmailRequests('203.0.113.9'), 10_000)).toMatchObject({ ok: true })
})
