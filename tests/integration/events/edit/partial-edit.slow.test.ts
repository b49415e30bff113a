import type { ServerResponse } from 'node:http'
import { beforeEach, expect, it } from 'vitest'
import { PATCH, POST } from '#app/api/organize/events/[eventId]/route'
import { editEvent } from '#domains/events/edit/api'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { editableColumnsOf } from '#domains/events/rules-event-row'
import { settingNames } from '#domains/events/schema-settings'
import { newAccessToken } from '#lib/auth/access-token'
import { db } from '#lib/db/client'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { filledSettings } from '#tests/integration/events/edit/filled-settings'
import { deliver, mailbox, outbox } from '#tests/integration/support/mails'
import { threeEvents } from '#tests/integration/support/three-events'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

let authorization: string

beforeEach(async () => {
  const { id: personId } = await aMember('Otto', 'organizer')
  const { token, hash } = newAccessToken()
  await db().accessToken.create({ data: { id: newId(), personId, name: 'Planner', hash } })
  authorization = `Bearer ${token}`
})

async function send(method: 'PATCH' | 'POST', eventId: string, body: object) {
  const headers = { authorization, 'content-type': 'application/json' }
  const request = new Request('http://127.0.0.1:3000/api', { method, headers, body: JSON.stringify(body) })
  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  const route = { PATCH, POST }[method]
  return (await withRequestContext(context, () => route(request, { params: Promise.resolve({ eventId }) }))).json()
}

const patch = (eventId: string, body: object) => send('PATCH', eventId, body)
const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })
const fieldsOf = async (id: string) => editableColumnsOf(await read(id))

/** An event of a series in which every field is filled in. */
async function aFilledEvent() {
  const made = await threeEvents({ mode: 'hybrid', ...filledSettings })
  await made.editOne(made.first, { links: 'Agenda https://example.org/agenda' })
  return made.first
}

it.each<[object, object?]>([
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
])('changes only what %j asks for', async (change, changed = change) => {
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

it('says in the document which fields a full edit clears if it leaves them out', async () => {
  const id = await aFilledEvent()
  const before = await fieldsOf(id)
  const { title, date, startTime, endTime, timeZone, revision } = await read(id)

  await send('POST', id, { title, date, startTime, endTime, timeZone, revision, mode: 'hybrid', place: before.place })

  const after = await fieldsOf(id)
  const names = ['summary', 'links', ...settingNames] as const
  const cleared = names.filter((name) => JSON.stringify(after[name]) !== JSON.stringify(before[name]))
  expect(cleared).toEqual(['summary', 'links', 'joinUrl', 'capacity'])
  for (const name of cleared) expect(editEvent.summary).toContain(`\`${name}\``)
})
