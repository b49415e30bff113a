import { beforeEach, describe, expect, it } from 'vitest'
import {
  canceledEvents,
  eventStatuses,
  isPublicEvent,
  isPublishedAndUpcoming,
  isPublishedEvent,
  publicEvents,
  publishedAndUpcomingEvents,
  publishedEvents,
} from '#domains/events/rules-status'
import { db } from '#lib/db/client'
import { type Event, EventStatus, type Prisma } from '#lib/db/generated/client'
import { anEvent, day, fromNow, hour } from '#tests/support/community/factories'

type Filter = { sql: string; where: Prisma.EventWhereInput; holds: (event: Event) => boolean; wanted: string[] }

const filters: Filter[] = [
  {
    sql: 'event_is_public(e)',
    where: publicEvents,
    holds: isPublicEvent,
    wanted: ['cancelled ahead', 'cancelled past', 'published ahead', 'published past'],
  },
  {
    sql: 'event_is_published(e)',
    where: publishedEvents,
    holds: isPublishedEvent,
    wanted: ['published ahead', 'published past'],
  },
  {
    sql: 'event_is_canceled(e)',
    where: canceledEvents,
    holds: ({ status }) => status === 'cancelled',
    wanted: ['cancelled ahead', 'cancelled past'],
  },
  {
    sql: 'event_is_published_and_upcoming(e, clock_timestamp())',
    where: publishedAndUpcomingEvents(new Date()),
    holds: (event) => isPublishedAndUpcoming(event, new Date()),
    wanted: ['published ahead'],
  },
]

const titlesOf = (events: { title: string }[]) => events.map(({ title }) => title).sort()

it('lists the statuses that the database has', () => {
  expect(eventStatuses).toEqual(Object.values(EventStatus))
})

describe.each(filters)('$sql', ({ sql, where, holds, wanted }) => {
  beforeEach(async () => {
    for (const status of eventStatuses) {
      await anEvent({ status, title: `${status} ahead` })
      await anEvent({ status, title: `${status} past`, startsAt: fromNow(-day), endsAt: fromNow(hour - day) })
    }
  })

  it('finds the same events in SQL, with Prisma and as a predicate', async () => {
    expect(titlesOf(await db().$queryRawUnsafe(`SELECT "title" FROM "Event" e WHERE ${sql}`))).toEqual(wanted)
    expect(titlesOf(await db().event.findMany({ where }))).toEqual(wanted)
    expect(titlesOf((await db().event.findMany()).filter(holds))).toEqual(wanted)
  })

  it('is replaced by a condition on the column when the query is planned', async () => {
    const plan = JSON.stringify(await db().$queryRawUnsafe(`EXPLAIN VERBOSE SELECT "id" FROM "Event" e WHERE ${sql}`))

    expect(plan).toMatch(/e\.status (?:=|<>) '/)
    expect(plan).not.toMatch(/event_is_|e\.\*/)
  })
})
