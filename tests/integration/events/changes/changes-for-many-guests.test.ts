import { Client } from 'pg'
import { expect, it } from 'vitest'
import { cancelEvent, editEvent, restoreEvent } from '#domains/events/edit/commands'
import { eventBody } from '#domains/events/schema'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { outbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { statementsOf } from '#tests/integration/support/statements'
import { aMember, anEvent, linkOf, valued } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'

const input = eventBody.parse({
  title: 'Coffee Chat',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'America/Los_Angeles',
  mode: 'online',
  joinUrl: 'https://example.org/room',
})

/**
 * The maximum number of SQL statements for an action, regardless of the number of guests: transaction, locks, event, seats,
 * mails.
 */
const handful = 40

/** Autovacuum may have looked while the tables were empty. PostgreSQL would then compare each row with each other one. */
const analyze = () => db().$executeRaw`ANALYZE "OutgoingMail", "Rsvp", "Person", graphile_worker._private_jobs`

/** Creates an event with this many RSVPs; those beyond its seats are on the waitlist. */
async function aCrowd(people: number, seats: number | null) {
  const event = await anEvent({ capacity: seats })
  await db().$executeRaw`
    WITH made AS (INSERT INTO "Person" ("id", "email", "name")
      SELECT gen_random_uuid(), 'p' || n || '@example.org', 'P' || n FROM generate_series(1, ${people}::int) n
      RETURNING "id", substr("name", 2)::int AS n)
    INSERT INTO "Rsvp" ("id", "eventId", "personId", "status", "sequence", "queuedAt")
    SELECT gen_random_uuid(), ${event.id}::uuid, "id",
      (CASE WHEN n <= ${seats ?? people}::int THEN 'going' ELSE 'waitlisted' END)::"RsvpStatus", 0,
      clock_timestamp() + n * interval '1 second' FROM made`
  await analyze()
  return { event, olga: await aMember('Olga', 'organizer') }
}

/** The mails in the outbox by kind, after checking that each has its own job and the SEQUENCE of its RSVP. */
async function told() {
  await analyze()
  return db().$queryRaw<{ kind: string; mails: number; jobs: number; agree: number }[]>`
    SELECT m."kind", count(*)::int AS mails, count(j.id)::int AS jobs,
      count(*) FILTER (WHERE (m."payload"->>'sequence')::int = r."sequence" AND m."recipient" = p."email")::int AS agree
      FROM "OutgoingMail" m JOIN "Rsvp" r ON r."id"::text = m."payload"->>'rsvpId' JOIN "Person" p ON p."id" = r."personId"
      LEFT JOIN graphile_worker.jobs j ON j.key = 'mail:' || m."id" AND j.task_identifier = 'send-mail' AND j.max_attempts = 12
     GROUP BY 1 ORDER BY 1`
}

it('cancels and restores an event for 2,000 guests in few statements', async () => {
  const { event, olga } = await aCrowd(2_000, null)
  const off = await statementsOf(async () => valued(await cancelEvent(olga, event.id, 'No power.')))
  expect(off).toBeLessThan(handful)
  expect(await told()).toEqual([{ kind: 'event-cancelled', mails: 2_000, jobs: 2_000, agree: 2_000 }])
  const on = await statementsOf(async () => valued(await restoreEvent(olga, event.id)))
  expect(on).toBeLessThan(handful)
  expect(await db().rsvp.groupBy({ by: ['sequence'], _count: true })).toEqual([{ sequence: 2, _count: 2_000 }])
})

it('moves an event for 2,000 guests in few statements', async () => {
  const { event, olga } = await aCrowd(2_000, null)
  const moved = await statementsOf(async () => valued(await editEvent(olga, event.id, event.revision, input)))
  expect(moved).toBeLessThan(handful)
  expect(await told()).toEqual([{ kind: 'event-changed', mails: 2_000, jobs: 2_000, agree: 2_000 }])
})

it('seats 2,000 guests from the waitlist in order and in few statements', async () => {
  const { event, olga } = await aCrowd(2_010, 5)
  const [date, startTime, endTime] = [event.date, '18:00', '19:00']
  await db().event.update({
    where: { id: event.id },
    data: { startsAt: new Date('2099-07-10T01:00Z'), endsAt: new Date('2099-07-10T02:00Z') },
  })
  const more = { ...input, date, startTime, endTime, capacity: 2_005 }
  const taken = await statementsOf(async () => valued(await editEvent(olga, event.id, event.revision, more)))
  expect(taken).toBeLessThan(handful)
  expect(await told()).toEqual([{ kind: 'rsvp-seated', mails: 2_000, jobs: 2_000, agree: 2_000 }])
  const waiting = await db().rsvp.findMany({
    where: { status: 'waitlisted' },
    include: { person: true },
    orderBy: { queuedAt: 'asc' },
  })
  expect(waiting.map(({ person }) => person.name)).toEqual(['P2006', 'P2007', 'P2008', 'P2009', 'P2010'])
  expect(await outbox('event-changed')).toEqual([])
})

it('leaves connections for pages while many people confirm, answer, cancel and undo at one event', async () => {
  const event = await anEvent()
  // More than the ten connections of a process.
  const links = await Promise.all(
    Array.from({ length: 15 }, async (_, at) => {
      const { id, email } = await db().rsvpRequest.create({
        data: { id: newId(), eventId: event.id, email: `guest${at}@example.org`, name: `Guest ${at}` },
      })
      return linkOf(event, id, email)
    }),
  )
  const holder = new Client({ connectionString: databaseUrl })
  await holder.connect()
  for (const action of ['confirm', 'keep', 'accept', 'cancel', 'undo'] as const) {
    await holder.query('BEGIN')
    await holder.query('SELECT 1 FROM "Event" WHERE "id" = $1 FOR UPDATE', [event.id])
    const acting = links.map((link) => actByRsvpLink(visitor, link, { action }, 'test'))
    // Only while a connection is free does this end before the lock does.
    await db().event.count()
    await holder.query('COMMIT')
    expect((await Promise.all(acting)).filter(({ ok }) => !ok)).toEqual([])
    expect(await db().rsvp.count({ where: { status: 'going' } })).toBe(action === 'cancel' ? 0 : 15)
  }
  await holder.end()
})
