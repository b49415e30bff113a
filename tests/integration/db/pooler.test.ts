import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { getEvent } from '#domains/events/pages/queries'
import { requestRsvp } from '#domains/events/rsvp/commands'
import { visitor } from '#lib/auth/actor'
import { checkWritable } from '#lib/db/check-writable'
import { db, disconnect } from '#lib/db/client'
import { newClient } from '#lib/db/connection'
import { checkLiveness } from '#lib/db/liveness-check'
import { migrate } from '#lib/db/migrate/migrate'
import { assertDatabaseUsable } from '#lib/db/migrate/preconditions'
import { prepared } from '#lib/db/prepared-statements'
import { env, setEnv } from '#lib/env'
import { closeRateLimiters, limitEmailRequests } from '#lib/http/rate-limits'
import { anEvent, valued } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { findPgBouncer, type PgBouncer, startPgBouncer } from '#tests/support/database/pgbouncer'
import { rowsOf } from '#tests/support/database/rows'
import { needs } from '#tests/support/runner/needs'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

// The site behind PgBouncer in transaction mode.

const program = await findPgBouncer()

describe('behind a pooler', needs('PgBouncer', program), () => {
  const given = env()
  let pooler: PgBouncer

  beforeAll(async () => {
    pooler = await startPgBouncer(program ?? '', databaseUrl)
    await disconnect()
    setEnv({ ...given, databaseUrl: pooler.url, directUrl: databaseUrl })
  })

  afterAll(async () => {
    await Promise.all([disconnect(), closeRateLimiters()])
    await pooler.stop()
    setEnv(given)
  })

  it('does not take a busy pooler for a frozen database', async () => {
    // PgBouncer lends 20 connections by default, and keeps further queries waiting.
    const borrowers = Array.from({ length: 20 }, () => newClient(pooler.url, 'quorum-test'))
    onTestFinished(async () => void (await Promise.all(borrowers.map((client) => client.end()))))
    await Promise.all(borrowers.map((client) => client.connect().then(() => client.query('BEGIN'))))

    expect(await checkLiveness(env())).toMatchObject({ answers: true })
  })

  it('handles and counts many requests at once', async () => {
    const { slug } = await anEvent()
    const people = Array.from({ length: 61 }, (_, index) => `guest-${index}`)
    await Promise.all(
      people.map(async (name) => {
        valued(await limitEmailRequests('203.0.113.9'))
        valued(await requestRsvp(slug, { name, email: `${name}@example.org` }))
      }),
    )
    expect(await db().rsvpRequest.count()).toBe(61)
    expect(await checkWritable()).toBe('up')
  })

  it('prepares no statement', async () => {
    const { slug } = await anEvent()
    const events = await Promise.all(Array.from({ length: 30 }, () => getEvent(visitor, slug)))
    expect(events.map((event) => event?.slug)).toEqual(Array(30).fill(slug))
    expect(await db().$queryRaw`${prepared} SELECT name FROM pg_prepared_statements`).toEqual([])
  })

  it('works in UTC, while other clients of the pooler keep the server’s time zone', async () => {
    await assertDatabaseUsable(pooler.url, 'DATABASE_URL')
    for (let turn = 0; turn < 3; turn++) {
      expect(await rowsOf(pooler.url, 'SHOW TimeZone')).toEqual([{ TimeZone: 'America/Los_Angeles' }])
      expect(await db().$queryRaw`SELECT to_timestamp(0) AS at`).toEqual([{ at: new Date(0) }])
    }
  })

  it('requires DIRECT_URL in transaction mode, but not in session mode', async () => {
    for (let start = 0; start < 3; start++)
      await expect(migrate(pooler.url)).rejects.toThrow(/one transaction at a time.* Set DIRECT_URL/)
    const other = await startPgBouncer(program ?? '', databaseUrl, 'session')
    try {
      expect(await migrate(other.url)).toEqual([])
    } finally {
      await other.stop()
    }
  })
})
