import { expect, it } from 'vitest'
import type { z } from 'zod'
import { getEventsJson, getEventsPage, getLatestEvent, getUpcomingEventsAfter } from '#domains/events/lists/queries'
import { listEvents } from '#domains/events/pages/api'
import { getEvent } from '#domains/events/pages/queries'
import { eventListQuery } from '#domains/events/schema'
import { eventsPerPage, toPublicEvent } from '#domains/events/view'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember } from '#tests/support/community/factories'
import { meetingRow } from '#tests/support/community/meeting'

const answer = listEvents.answers[200] as z.ZodType<{ events: { id: string; slug: string }[]; next?: string }>
const hour = 3_600_000
const idsOf = (events: { id: string }[]) => events.map(({ id }) => id)

/** Creates published events on consecutive days, the last one tomorrow. */
async function someEvents(count: number): Promise<string[]> {
  const rows = Array.from({ length: count }, (_, at) => {
    const startsAt = new Date(Date.now() + (2 + at - count) * 24 * hour + hour)
    return meetingRow({ startsAt, endsAt: new Date(startsAt.getTime() + hour) })
  })
  await db().event.createMany({ data: rows })
  return rows.map(({ id }) => id)
}

async function ask(query: Record<string, string> = {}, actor = visitor as Parameters<typeof getEventsJson>[0]) {
  const { cursor, ...rest } = eventListQuery.parse(query)
  const [startsAt = '', id = ''] = cursor?.split('_') ?? []
  const text = await getEventsJson(actor, { ...rest, cursor: cursor ? { startsAt, id } : null })
  return answer.parse(JSON.parse(text))
}

it('returns events in the API in the same shape as a single event, latest first', async () => {
  const ids = await someEvents(3)
  const { id: personId } = await aMember('Ana')
  const [eventId = ''] = ids
  await db().rsvp.create({ data: { id: newId(), eventId, personId, status: 'waitlisted', queuedAt: new Date() } })
  await db().notes.create({ data: { eventId, markdown: '', tree: {}, status: 'published' } })
  await db().event.update({ where: { id: eventId }, data: { summary: 'Bring a *question*.' } })
  const { events, next } = await ask()
  expect(next).toBeUndefined()
  expect(events.at(-1)).toMatchObject({ summary: 'Bring a *question*.' })
  expect(events.map(({ id }) => id)).toEqual(ids.toReversed())
  for (const event of events) {
    const page = await getEvent(visitor, event.slug)
    expect(event).toEqual(page && toPublicEvent(page))
  }
})

it('returns all events in pages, also those that start at the same time', async () => {
  const ids = await someEvents(5)
  await db().event.updateMany({ where: { id: { in: ids.slice(1, 4) } }, data: { startsAt: new Date('2030-01-01') } })
  const seen: string[] = []
  let part = await ask({ limit: '2' })
  for (; part.next; part = await ask({ limit: '2', cursor: part.next })) seen.push(...part.events.map(({ id }) => id))
  seen.push(...part.events.map(({ id }) => id))
  expect(seen).toEqual((await ask()).events.map(({ id }) => id))
  expect(new Set(seen).size).toBe(5)
})

it('lists upcoming and past events in the API as on the site', async () => {
  const inHours = (hours: number) => new Date(Date.now() + hours * hour)
  const from = (hours: number) => ({ startsAt: inHours(hours), endsAt: inHours(hours + 2) })
  const older = meetingRow(from(-48))
  const past = meetingRow(from(-24))
  const live = meetingRow(from(-1))
  const canceled = meetingRow({ ...from(24), status: 'cancelled' })
  const draft = meetingRow({ ...from(48), status: 'draft' })
  const later = meetingRow(from(72))
  await db().event.createMany({ data: [later, past, draft, live, older, canceled] })
  const olga = await aMember('Olga', 'organizer')

  const upcoming = idsOf((await ask({ upcoming: 'true' })).events)
  expect(upcoming).toEqual(idsOf([live, canceled, later]))
  expect(upcoming).toEqual(idsOf((await getEventsPage(visitor, 'upcoming', 1)).events))
  expect(idsOf((await ask({ upcoming: 'true' }, olga)).events)).toEqual(idsOf([live, canceled, draft, later]))
  expect(idsOf((await ask({ upcoming: 'false' })).events)).toEqual(idsOf([past, older]))
})

it('returns upcoming events in pages, also those that start at the same time', async () => {
  const now = Date.now()
  const rows = [-5, 1, 2, 2, 2, 3].map((hours) =>
    meetingRow({ startsAt: new Date(now + hours * hour), endsAt: new Date(now + (hours + 1) * hour) }),
  )
  await db().event.createMany({ data: rows })
  const ids = idsOf(rows)

  const query = { upcoming: 'true', limit: '3' }
  const first = await ask(query)
  const second = await ask({ ...query, cursor: first.next ?? '' })

  expect(idsOf([...first.events, ...second.events])).toEqual([ids[1], ...ids.slice(2, 5).toSorted(), ids[5]])
  expect(second.next).toBeUndefined()
})

it('gives drafts to organizers alone', async () => {
  const [published = ''] = await someEvents(1)
  const draft = meetingRow({ status: 'draft' })
  await db().event.create({ data: draft })
  const seen = async (actor?: Parameters<typeof ask>[1]) => (await ask({}, actor)).events.map(({ id }) => id).toSorted()
  expect(await seen(await aMember('Olga', 'organizer'))).toEqual([published, draft.id].toSorted())
  expect(await seen(await aMember('Mia'))).toEqual([published])
})

it.each([
  { limit: '0' },
  { limit: '1001' },
  { limit: 'all' },
  { upcoming: '' },
  { upcoming: 'soon' },
  { cursor: 'x' },
  { cursor: `2027-13-41T29:00:00.000Z_${newId()}` },
  { cursor: `0000-01-01T00:00:00.000Z_${newId()}` },
])('refuses %j with one message', (query) => expect(eventListQuery.safeParse(query).error?.issues).toHaveLength(1))

it('shows twenty events per page, whatever the total', async () => {
  await someEvents(eventsPerPage + 4)
  expect(await getEventsPage(visitor, 'upcoming', 1)).toMatchObject({ page: 1, pages: 1, total: 2 })
  const first = await getEventsPage(visitor, 'past', 1)
  expect(first).toMatchObject({ page: 1, pages: 2, total: eventsPerPage + 2 })
  expect(first.events).toHaveLength(eventsPerPage)
  const last = await getEventsPage(visitor, 'past', 99)
  expect(last).toMatchObject({ page: 2 })
  expect(last.events).toHaveLength(2)
})

it('finds the events after the next one, and the latest for the form', async () => {
  const [, next = '', later = ''] = await someEvents(3)
  await db().event.create({ data: meetingRow({ status: 'draft' }) })
  const event = await getEvent(visitor, (await db().event.findUniqueOrThrow({ where: { id: next } })).slug)
  expect((event && (await getUpcomingEventsAfter(event, 3)))?.map(({ id }) => id)).toEqual([later])
  expect(await getLatestEvent(await aMember('Olga', 'organizer'))).toMatchObject({ status: 'draft' })
  expect(await getLatestEvent(visitor)).toMatchObject({ id: later })
})
