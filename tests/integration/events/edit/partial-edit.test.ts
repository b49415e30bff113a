import type { ServerResponse } from 'node:http'
import { beforeEach, describe, expect, it } from 'vitest'
import { GET, PATCH, POST } from '#app/api/organize/events/[eventId]/route'
import * as events from '#app/api/organize/events/route'
import * as oneSeries from '#app/api/series/[seriesId]/route'
import * as preview from '#app/api/series/preview/route'
import * as series from '#app/api/series/route'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { editableColumnsOf } from '#domains/events/rules-event-row'
import { newAccessToken } from '#lib/auth/access-token'
import { db } from '#lib/db/client'
import type { Handler } from '#lib/http/handler/api-operation'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { filledSettings } from '#tests/integration/events/edit/filled-settings'
import { deliver, mailbox, outbox } from '#tests/integration/support/mails'
import { reused } from '#tests/integration/support/reused'
import { threeEvents } from '#tests/integration/support/three-events'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

/** Made with a test's first request, because a reused scene needs an empty database. */
let authorization: Promise<string> | undefined

beforeEach(() => {
  authorization = undefined
})

async function authorizeOtto(): Promise<string> {
  const { id: personId } = await aMember('Otto', 'organizer')
  const { token, hash } = newAccessToken()
  await db().accessToken.create({ data: { id: newId(), personId, name: 'Planner', hash } })
  return `Bearer ${token}`
}

async function ask(route: Handler, params: Record<string, string>, body?: object) {
  authorization ??= authorizeOtto()
  const headers = { authorization: await authorization, 'content-type': 'application/json' }
  const sent = body && { method: 'POST', body: JSON.stringify(body) }
  const request = new Request('http://127.0.0.1:3000/api', { headers, ...sent })
  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  return (await withRequestContext(context, () => route(request, { params: Promise.resolve(params) }))).json()
}

const patch = (eventId: string, body: object) => ask(PATCH, { eventId }, body)
const post = async (eventId: string, body: object) =>
  ask(POST, { eventId }, { revision: (await read(eventId)).revision, ...body })
const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })
const fieldsOf = async (id: string) => editableColumnsOf(await read(id))

/** An event of a series in which every field is filled in. */
const aFilledEvent = reused(async () => {
  const made = await threeEvents({ mode: 'hybrid', ...filledSettings })
  await made.editOne(made.first, { links: 'Agenda https://example.org/agenda' })
  return made.first
})

const changes: [object, object?][] = [
  [{}],
  [{ title: 'Tea' }],
  [{ capacity: 5 }],
  [{ separateSeats: true }],
  [{ onlineSeats: null }],
  [{ links: null }, { links: [] }],
  [{ links: 'Map https://example.org/map' }, { links: [{ label: 'Map', url: 'https://example.org/map' }] }],
  [{ summary: null }, { summary: '', summaryTree: { type: 'root', children: [] } }],
  [{ endTime: '20:00' }, { endTime: '20:00', endsAt: new Date('2099-01-09T04:00:00Z') }],
  [
    { startTime: '18:00', endTime: '01:00' },
    { endTime: '01:00', endsAt: new Date('2099-01-09T09:00:00Z') },
  ],
  [{ mode: 'online' }, { mode: 'online', place: null, separateSeats: false, onlineSeats: null }],
]

it.each(changes)('changes only what a POST of %j asks for', async (change, changed = change) => {
  const id = await aFilledEvent()
  const before = await fieldsOf(id)

  expect(await post(id, change)).toBeNull()

  expect(await fieldsOf(id)).toEqual({ ...before, ...changed })
})

it.each(changes)('changes only what a PATCH of %j asks for', async (change, changed = change) => {
  const id = await aFilledEvent()
  const before = await fieldsOf(id)

  const answer = await patch(id, change)

  const { revision, slug } = await read(id)
  expect(answer).toMatchObject({ id, revision, slug })
  expect(await fieldsOf(id)).toEqual({ ...before, ...changed })
})

it.each([
  [{ title: 'Tea', timezone: 'UTC' }, { body: [expect.stringContaining('timezone')] }],
  [{ title: null }, { title: ['The title is missing.'] }],
  [{ startTime: null }, { startTime: ['The time is missing.'] }],
  [{ startTime: '23:30' }, { endTime: ['Send both times if the event should end on the next day.'] }],
  [{ endTime: '01:00' }, { endTime: ['Send both times if the event should end on the next day.'] }],
  [{ place: null }, { place: ['Tell people where to go.'] }],
  [{ mode: 'online', place: 'Room 6' }, { place: [expect.stringContaining('doesn’t fit')] }],
  [{ mode: 'in-person', joinDetails: 'Dial 5' }, { joinDetails: [expect.stringContaining('doesn’t fit')] }],
  [{ separateSeats: false, onlineSeats: 5 }, { onlineSeats: [expect.stringContaining('doesn’t fit')] }],
])('refuses %j, and changes nothing', async (change, fields) => {
  const id = await aFilledEvent()
  const before = await read(id)

  expect(await patch(id, change)).toMatchObject({ status: 422, fields })
  expect(await read(id)).toEqual(before)
})

it('edits a past event without a time, and asks for both times or neither', async () => {
  const day = new Date('2020-01-09T00:00:00Z')
  const when = { date: '2020-01-09', startTime: null, endTime: null, timeZone: 'UTC', startsAt: day, endsAt: day }
  const { id } = await anEvent(when)

  expect(await patch(id, { title: 'Tea' })).toMatchObject({ title: 'Tea' })
  expect(await patch(id, { startTime: '18:00' })).toMatchObject({
    status: 422,
    fields: { endTime: [expect.any(String)] },
  })
})

it('refuses a stale revision, and without one keeps both of two edits at once', async () => {
  const { id, revision } = await anEvent()

  await Promise.all([patch(id, { title: 'Tea' }), patch(id, { plusOnes: 3 })])

  expect(await patch(id, { title: 'Cocoa', revision })).toMatchObject({ status: 409, code: 'edited-meanwhile' })
  expect(await read(id)).toMatchObject({ title: 'Tea', plusOnes: 3 })
})

it('keeps the waitlist, and emails guests about a move unless asked not to', async () => {
  const { first: id } = await threeEvents({ capacity: '1' })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  for (const member of [ana, bo]) valued(await rsvpAsMember(member, id))
  await deliver()

  await patch(id, { title: 'Tea', emailGuests: false })
  expect(await outbox('event-changed')).toEqual([])

  await patch(id, { date: '2099-01-09', note: 'Sorry for the shuffle.' })
  await deliver()
  expect((await mailbox(ana.email)).filter(({ text }) => text.includes('Sorry for the shuffle.'))).toHaveLength(1)
  expect(await db().rsvp.findFirst({ where: { personId: bo.id } })).toMatchObject({ status: 'waitlisted' })

  await patch(id, { capacity: null })
  expect(await db().rsvp.findFirst({ where: { personId: bo.id } })).toMatchObject({ status: 'going' })
})

it('lets the event follow its series in all that was not sent, also if a move renumbers it', async () => {
  const { first: id, editAll } = await threeEvents()

  await patch(id, { capacity: 5, date: '2099-02-20' })
  await editAll({ capacity: '30', plusOnes: '1' })

  const { ownFields, ...event } = await read(id)
  expect(event).toMatchObject({ title: 'Coffee Chat #08', capacity: 5, plusOnes: 1 })
  expect(ownFields.toSorted()).toEqual(['capacity', 'date'])
})

it('needs a revision for POST, which ignores settings that don’t fit the format', async () => {
  const { id } = await anEvent({ mode: 'online' })

  expect(await ask(POST, { eventId: id }, { title: 'Tea' })).toMatchObject({
    fields: { revision: [expect.any(String)] },
  })
  expect(await post(id, { title: 'Tea', place: 'Room 6' })).toBeNull()
  expect(await read(id)).toMatchObject({ title: 'Tea', place: null })
})

describe.each(Object.entries({ POST: post, PATCH: patch }))('%s', (_, send) => {
  it('takes back all that GET returns', async () => {
    const eventId = await aFilledEvent()
    const before = await fieldsOf(eventId)

    await send(eventId, { ...(await ask(GET, { eventId })), title: 'Tea' })

    expect(await fieldsOf(eventId)).toEqual({ ...before, title: 'Tea' })
  })

  it.each([
    [{ status: 'cancelled' }, 'status'],
    [{ slug: 'tea' }, 'slug'],
    [{ cancelReason: 'Snow.' }, 'cancelReason'],
    [{ joinURL: 'https://call.example.org' }, 'joinURL'],
    [{ with: [{ name: 'Acme', link: 'https://example.org' }] }, 'link'],
  ])('refuses %j by name', async (change, name) => {
    const { id } = await anEvent()
    const before = await read(id)

    const { status, fields } = await send(id, { title: 'Tea', ...change })

    expect([status, JSON.stringify(fields)]).toEqual([422, expect.stringContaining(name)])
    expect(await read(id)).toEqual(before)
  })

  it('calls an edit stale, and not a change of the slug, if the event got a new title meanwhile', async () => {
    const { id: eventId } = await anEvent()
    const opened = await ask(GET, { eventId })
    await patch(eventId, { title: 'Tea' })

    expect(await send(eventId, opened)).toMatchObject({ code: 'edited-meanwhile' })
  })
})

const tea = { title: 'Tea', startTime: '18:00', endTime: '19:00', mode: 'online' }
const weekly = {
  ...tea,
  timeZone: 'UTC',
  repeat: 'weekly',
  weekday: 'TH',
  from: '2099-01-01',
  ahead: 1,
  publishes: true,
}

it.each([
  ['an event', events.POST, { ...tea, date: '2099-01-08' }],
  ['a series', series.POST, weekly],
  ['the preview of a series', preview.POST, weekly],
])('refuses %s with a misspelled field', async (_, route, fields) => {
  expect(await ask(route, {}, { ...fields, timezone: 'Asia/Tokyo' })).toMatchObject({
    status: 422,
    fields: { body: [expect.stringContaining('timezone')] },
  })
  expect(await db().event.count()).toBe(0)
})

it.each([
  [{}, 5],
  [{ inviteDays: 2 }, 2],
  [{ inviteDays: null }, null],
])('invites to a new series as the form does by default: %j', async (choice, inviteDays) => {
  await ask(series.POST, {}, { ...weekly, ...choice })

  expect(await db().series.findMany()).toMatchObject([{ inviteDays }])
})

it('previews a new series only with all its fields', async () => {
  expect(await ask(preview.POST, {}, weekly)).toMatchObject({ dates: [{ startsAt: '2099-01-01T18:00:00.000Z' }] })
  expect(await ask(preview.POST, {}, tea)).toMatchObject({ status: 422, fields: { from: [expect.any(String)] } })
})

it('previews a new series with an empty summary and every setting', async () => {
  const fields = { ...weekly, mode: 'hybrid', ...filledSettings, summary: '', until: '' }

  expect(await ask(preview.POST, {}, fields)).toMatchObject({ dates: [{ startsAt: '2099-01-01T18:00:00.000Z' }] })
})

describe('an edit of a series', () => {
  async function aFilledSeries() {
    const filled = { mode: 'hybrid', ...filledSettings, until: '2099-12-31', inviteDays: '3' }
    const { id: seriesId, first } = await threeEvents(filled)
    const get = () => ask(oneSeries.GET, { seriesId })
    const before = await get()
    const edit = (change: object) => ask(oneSeries.POST, { seriesId }, { revision: before.revision, ...change })
    return { seriesId, first, before, get, edit }
  }

  it.each<[object, object?]>([
    [{}],
    [{ capacity: 5 }],
    [{ separateSeats: true }],
    [{ chathamHouse: true }],
    [{ inviteDays: null }],
    [{ until: null }, { until: undefined }],
    [{ until: '' }, { until: undefined }],
    [{ summary: null }, { summary: '' }],
  ])('changes only what %j asks for', async (change, changed = change) => {
    const { before, get, edit } = await aFilledSeries()

    expect(await edit(change)).toBeNull()

    expect(await get()).toEqual({ ...before, ...changed, revision: before.revision + 1, dates: expect.any(Array) })
  })

  it('is previewed with only what it sends', async () => {
    const { seriesId: id } = await aFilledSeries()

    expect(await ask(preview.POST, {}, { id })).toMatchObject({ changed: 0, removed: 0, newInvitation: null })
    expect(await ask(preview.POST, {}, { id, capacity: 5 })).toMatchObject({ changed: 3 })
  })

  it('takes back all that GET returned, in any order, although someone has RSVP’d since', async () => {
    const { first, before, edit } = await aFilledSeries()
    await db().event.update({ where: { id: first }, data: { approves: false } })
    valued(await rsvpAsMember(await aMember('Ana'), first))
    const dates = before.dates.map((date: object) => Object.fromEntries(Object.entries(date).reverse()))

    expect(await edit({ ...before, dates, title: 'Tea' })).toBeNull()
  })

  it.each([
    [{ activity: 'ended' }, 'activity'],
    [{ break: { from: '2099-02-01' } }, 'break'],
    [{ dates: [] }, 'dates'],
    [{ weekDay: 'MO' }, 'weekDay'],
    [{ place: null }, 'place'],
    [{ until: '2098-01-01' }, 'until'],
    [{ startTime: '23:30' }, 'endTime'],
  ])('refuses %j by name', async (change, name) => {
    const { before, get, edit } = await aFilledSeries()

    const { status, fields } = await edit(change)

    expect([status, JSON.stringify(fields)]).toEqual([422, expect.stringContaining(name)])
    expect(await get()).toEqual(before)
  })
})
