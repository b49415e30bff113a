import { expect, it, onTestFinished, vi } from 'vitest'
import { loadBackup, restoreBackup, verifyBackup } from '#lib/db/backup/restore'
import { boardDb, db } from '#lib/db/client'
import { newClient, newPool, readServerDefaultTimeZone, UtcClient } from '#lib/db/connection'
import { migrate } from '#lib/db/migrate/migrate'
import { assertDatabaseUsable } from '#lib/db/migrate/preconditions'
import { correctShiftedTimes } from '#lib/db/migrate/shifted-times'
import { aRestoredBackup } from '#tests/integration/db/released-site'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { emptyDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

const shiftedBackup = 'tests/fixtures/releases/0.2.0-los-angeles.backup.gz'

async function databaseWith(setting: string): Promise<string> {
  const url = await emptyDatabase()
  await rowsOf(url, `ALTER DATABASE ${new URL(url).pathname.slice(1)} SET ${setting}`)
  return url
}

async function connect(url: string, name: string) {
  const client = newClient(url, name)
  await client.connect()
  onTestFinished(() => client.end())
  return client
}

it('runs the integration tests on a server outside UTC', async () => {
  expect(await readServerDefaultTimeZone(databaseUrl)).toBe('America/Los_Angeles')
})

it.each([
  ["timezone = 'Asia/Tokyo'", ''],
  ["datestyle = 'German'", ''],
  ["timezone = 'UTC'", '?options=-c%20timezone%3DAsia/Kolkata'],
])('reads and writes times correctly with %s %s', async (setting, query) => {
  const url = (await databaseWith(setting)) + query
  await assertDatabaseUsable(url, 'DATABASE_URL')
  await switchDatabase(url)
  const at = new Date(0)
  for (const client of [db(), boardDb()])
    expect(
      await client.$queryRaw`SELECT to_timestamp(0) AS at, extract(epoch FROM ${at}::timestamptz)::int AS seconds`,
    ).toEqual([{ at, seconds: 0 }])
  const pool = newPool(url, 'quorum-test', 1)
  onTestFinished(() => pool.end())
  expect((await pool.query('SELECT to_timestamp(0)::text AS at')).rows).toEqual([{ at: '1970-01-01 00:00:00+00' }])
})

it.each(["timezone = 'Europe/London'", "datestyle = 'German'"])(
  'names the fix if a pooler insists on %s',
  async (setting) => {
    const url = await databaseWith(setting)
    // All that such a pooler passes on.
    const startup = { user: 'postgres', database: new URL(url).pathname.slice(1) }
    const ignoring = vi.spyOn(UtcClient.prototype, 'getStartupConf').mockReturnValue(startup)
    onTestFinished(() => ignoring.mockRestore())
    const [reason, ...commands] = String(await assertDatabaseUsable(url, 'DATABASE_URL').catch(String)).split('\n')
    expect(reason).toContain('The site needs UTC and ISO')
    for (const command of commands) await rowsOf(url, command)
    await assertDatabaseUsable(url, 'DATABASE_URL')
  },
)

async function expectRightTimes(url: string): Promise<void> {
  await switchDatabase(url)
  const events = await db().event.findMany({ where: { seriesId: null }, orderBy: { date: 'asc' } })
  expect(events.map(({ startsAt, endsAt }) => `${startsAt.toISOString()} ${endsAt.toISOString()}`)).toEqual([
    '2026-07-10T01:30:00.000Z 2026-07-10T03:00:00.000Z',
    '2099-03-08T02:30:00.000Z 2099-03-08T04:30:00.000Z',
    '2099-07-16T01:30:00.000Z 2099-07-16T03:00:00.000Z',
    '2099-10-20T21:00:00.000Z 2099-10-20T23:00:00.000Z',
  ])
  const at = new Date('2099-07-14T16:00Z')
  expect(
    await rowsOf(
      url,
      `SELECT "sendAt", run_at FROM "GuestMessage" m JOIN graphile_worker.jobs ON key = 'message:' || m.id`,
    ),
  ).toEqual([{ sendAt: at, run_at: at }])
  await expectRightHistory(url)
}

/** Everything in the backup happened within one minute, by the site's clock or by the database's. */
async function expectRightHistory(url: string): Promise<void> {
  const minutes = await rowsOf(
    url,
    `SELECT DISTINCT date_trunc('minute', at) AS at FROM (
       SELECT "at" FROM "AuditEntry" UNION SELECT "createdAt" FROM "Person" UNION SELECT "createdAt" FROM "OutgoingMail"
       UNION SELECT "updatedAt" FROM "Event" UNION SELECT "createdAt" FROM "Rsvp" UNION SELECT "proposedAt" FROM "Topic"
       UNION SELECT "sendAt" FROM "GuestMessage" WHERE "subject" = 'Welcome') times`,
  )
  expect(minutes).toEqual([{ at: new Date('2026-12-25T12:02Z') }])
}

/** The database of the backup as 0.2.0 left it. */
async function stoppedSite(): Promise<string> {
  const { head } = await verifyBackup(shiftedBackup)
  const url = await aDatabaseWith(head.migrations)
  await loadBackup(url, shiftedBackup, head)
  return url
}

it('keeps the wall times of a site in Los Angeles time', async () => {
  const url = await stoppedSite()
  // As if a first start was killed between the correction and the migrations.
  await correctShiftedTimes(await connect(url, 'quorum-test'), 'America/Los_Angeles')
  await migrate(url)
  await expectRightTimes(url)
})

it('corrects a site without events, whose emails from the future would block sign-in', async () => {
  const url = await stoppedSite()
  await rowsOf(url, 'DELETE FROM "Event"')
  await migrate(url)
  await expectRightHistory(url)
})

it('corrects a backup from Los Angeles time on a server in another zone', async () => {
  const url = await databaseWith("timezone = 'Asia/Tokyo'")
  await restoreBackup(url, shiftedBackup)
  await expectRightTimes(url)
})

it('leaves times that were written in UTC alone', async () => {
  await expectRightTimes(await aRestoredBackup('0.2.0'))
})
