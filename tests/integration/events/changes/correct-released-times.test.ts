import { readFileSync } from 'node:fs'
import { expect, inject, it, onTestFinished } from 'vitest'
import { correctEventTimes } from '#domains/events/changes/commands-correct-times'
import { importFile } from '#domains/import/run/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { aRestoredBackup } from '#tests/integration/db/released-site'
import { deliver, mailbox, outbox } from '#tests/integration/support/mails'
import { copyOfDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { installClock, setClock } from '#tests/season/clock'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { valued } from '#tests/support/community/factories'

// tests/fixtures/releases/README.md describes the events that 0.12.0 stored an hour late.

const timeZone = 'America/Vancouver'
const scheduledSubject = 'See you tonight'

async function openOnReleaseDay(url: string): Promise<void> {
  onTestFinished(await installClock(url))
  await switchDatabase(url)
  await setClock(Date.parse('2027-01-03T14:06Z'))
}

async function expectVancouverEventsAt(offset: string): Promise<void> {
  const events = await db().event.findMany({ where: { timeZone } })
  expect(events).toHaveLength(6)

  for (const event of events) {
    const endsAt = new Date(`${event.date}T19:00${offset}`)
    expect(event).toMatchObject({ startsAt: new Date(`${event.date}T18:00${offset}`), endsAt, overAt: endsAt })
    if (event.status === 'cancelled') expect(event.cancelledAs).toMatchObject({ endsAt: endsAt.toISOString() })
  }
}

async function readWhatStays() {
  const orderBy = { id: 'asc' } as const
  return {
    otherEvents: await db().event.findMany({ where: { NOT: { timeZone } }, orderBy }),
    seats: await db().rsvp.findMany({ select: { id: true, status: true, queuedAt: true, cameAt: true }, orderBy }),
    messages: await db().guestMessage.findMany({ where: { subject: { not: scheduledSubject } }, orderBy }),
  }
}

it('upgrades a 0.12.0 backup with a Vancouver series, its guests and a past event', async () => {
  await openOnReleaseDay(await aRestoredBackup('0.12.0'))
  await expectVancouverEventsAt('-08:00')
  const before = await readWhatStays()
  const known = (await outbox()).length

  await correctEventTimes()
  await correctEventTimes()

  await expectVancouverEventsAt('-07:00')
  expect(await readWhatStays()).toEqual(before)
  const noon = new Date('2027-01-14T12:00-07:00')
  const { id, sendAt } = await db().guestMessage.findFirstOrThrow({ where: { subject: scheduledSubject } })
  const jobs = await db().$queryRaw`SELECT run_at FROM graphile_worker.jobs WHERE key = ${`message:${id}`}`
  expect([sendAt, jobs]).toEqual([noon, [{ run_at: noon }]])

  const recipients = (await outbox()).slice(known).map(({ recipient }) => recipient)
  expect(recipients.sort()).toEqual(['lara@example.org', 'reg@example.org'])

  await deliver()
  const [toLara] = await mailbox('lara@example.org')
  const [toReg] = await mailbox('reg@example.org')
  expect(toLara?.text).toMatch(/6:00\s–\s7:00\sPM.*\nYour time.*5:00\s–\s6:00\sPM/)
  expect(JSON.stringify(toReg).match(/(?<=DTSTART:)\w+/g)).toEqual(['20270115T010000Z', '20270122T010000Z'])
  expect(`${toLara?.text} ${toReg?.text}`).not.toContain('It was')
})

it('corrects the events of a 0.12.0 export after its import', async () => {
  await openOnReleaseDay(await copyOfDatabase(inject('database').template))
  await seedEmptySite('Tea Club')
  const bytes = readFileSync('tests/fixtures/releases/0.12.0.export.zip')

  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  await runDueJobs()

  await expectVancouverEventsAt('-07:00')
})
