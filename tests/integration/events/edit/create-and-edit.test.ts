import { expect, it } from 'vitest'
import { createEvent, editEvent, publishEvent } from '#domains/events/edit/commands'
import { getGuestList } from '#domains/events/edit/queries'
import { getEventsJson, getEventsPage } from '#domains/events/lists/queries'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { assignModerator, unassignModerator } from '#domains/events/roles/moderators'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { anyEventBody, type EventInput, eventBody } from '#domains/events/schema'
import { type Actor, type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import type { Result } from '#lib/result'

const typed = {
  title: 'Coffee Chat #40',
  summary: 'Bring a *question*.',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'America/Los_Angeles',
  mode: 'in-person',
  place: 'Back room, Elm Street 4',
  joinUrl: '',
  capacity: '',
  links: 'Map: https://example.org/map',
}

const input = (change: Partial<Record<keyof typeof typed, string>> = {}): EventInput =>
  eventBody.parse({ ...typed, ...change })

async function aMember(name: string, role: 'member' | 'organizer' = 'member'): Promise<Member> {
  const person = { id: newId(), name, email: `${name.toLowerCase()}@example.org`, role, timeZone: null }
  await db().person.create({ data: person })
  return { kind: 'member', ...person, sessionId: newId() }
}

function valued<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.failure.message)
  return result.value
}

/** Creates and publishes an event, and returns it with its organizer. */
async function anEvent(change: Partial<typeof typed> = {}) {
  const olga = await aMember('Olga', 'organizer')
  const { id, slug } = valued(await createEvent(olga, input(change)))
  valued(await publishEvent(olga, id))
  return { olga, id, slug }
}

const listed = async (actor: Actor, side: 'upcoming' | 'past') => (await getEventsPage(actor, side, 1)).events
const inApi = async (actor: Actor) => JSON.parse(await getEventsJson(actor, { limit: 1000, cursor: null })).events
const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })
const save = async (actor: Member, id: string, change: Partial<typeof typed>) =>
  editEvent(actor, id, (await read(id)).revision, input(change))
const mailsOf = (kind: string) => db().outgoingMail.findMany({ where: { kind }, orderBy: { recipient: 'asc' } })

it('shows a draft only to organizers until it is published', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id, slug } = valued(await createEvent(olga, input()))
  expect(slug).toBe('2099-07-09-coffee-chat-40')
  for (const actor of [visitor, await aMember('Mia')]) {
    expect(await getEvent(actor, slug)).toBeNull()
    expect(await listed(actor, 'upcoming')).toEqual([])
    expect(await inApi(actor)).toEqual([])
  }
  expect(await inApi(olga)).toMatchObject([{ slug, status: 'draft' }])
  expect(await getEvent(olga, slug)).toMatchObject({ status: 'draft' })
  expect(await listed(olga, 'upcoming')).toHaveLength(1)
  expect(await rsvpAsMember(await aMember('Nils'), id)).toMatchObject({ failure: { code: 'no-such-event' } })

  valued(await publishEvent(olga, id))
  const { revision } = await read(id)
  valued(await publishEvent(olga, id))
  expect((await read(id)).revision).toBe(revision)
  expect(await getEvent(visitor, slug)).toMatchObject({ status: 'published', links: [{ label: 'Map' }] })
})

it('gives two events with the same date and title different URLs', async () => {
  const olga = await aMember('Olga', 'organizer')
  const made = await Promise.all([1, 2, 3].map(() => createEvent(olga, input())))
  expect(made.map((one) => valued(one).slug).sort()).toEqual([
    '2099-07-09-coffee-chat-40',
    '2099-07-09-coffee-chat-40-2',
    '2099-07-09-coffee-chat-40-3',
  ])
})

it('refuses an edit based on an outdated revision', async () => {
  const { olga, id } = await anEvent()
  const { revision } = await read(id)
  const edits = ['One', 'Two'].map((title) => editEvent(olga, id, revision, input({ title })))
  const [one, two] = await Promise.all(edits)
  expect([one, two].filter((edit) => edit?.ok)).toHaveLength(1)
  expect([one, two].find((edit) => !edit?.ok)).toMatchObject({
    failure: { kind: 'conflict', code: 'edited-meanwhile' },
  })
  expect((await read(id)).revision).toBe(revision + 1)
})

it('refuses a time skipped by a clock change, at its field', async () => {
  const olga = await aMember('Olga', 'organizer')
  // In Los Angeles, clocks go from 02:00 to 03:00 on March 8, 2099.
  const gap = { date: '2099-03-08', startTime: '02:30', endTime: '04:00' }
  expect(await createEvent(olga, input(gap))).toMatchObject({
    failure: { kind: 'invalid', fields: { startTime: [expect.stringContaining('Clocks skip')] } },
  })
  expect(await createEvent(olga, input({ ...gap, startTime: '01:30', endTime: '02:30' }))).toMatchObject({
    failure: { fields: { endTime: [expect.stringContaining('Clocks skip')] } },
  })
  expect(await createEvent(olga, input({ startTime: '19:00' }))).toMatchObject({
    failure: { fields: { endTime: ['The event has to end after it starts.'] } },
  })
  expect(await db().event.count()).toBe(0)
  // In Berlin, the same times exist on that day.
  expect(await createEvent(olga, input({ ...gap, timeZone: 'Europe/Berlin' }))).toMatchObject({ ok: true })
})

it('refuses a time that comes twice, but keeps one that was saved earlier', async () => {
  const olga = await aMember('Olga', 'organizer')
  // In Los Angeles, clocks go from 02:00 back to 01:00 on November 1, 2099.
  const twice = { date: '2099-11-01', startTime: '01:30', endTime: '04:00' }
  expect(await createEvent(olga, input(twice))).toMatchObject({
    failure: { fields: { startTime: [expect.stringContaining('PDT, then as 1:30')] } },
  })
  const { id } = valued(await createEvent(olga, input({ ...twice, startTime: '02:30' })))
  await db().event.update({ where: { id }, data: { startTime: '01:30' } })
  valued(await save(olga, id, { ...twice, title: 'Another title' }))
  expect(await save(olga, id, { ...twice, endTime: '05:00' })).toMatchObject({ failure: { code: 'invalid' } })
})

it('ends on the next day if the end is before the start, also at clock changes', async () => {
  const olga = await aMember('Olga', 'organizer')
  const ends = async (change: Partial<typeof typed>) => {
    const made = await createEvent(olga, input({ timeZone: 'Europe/Berlin', ...change }))
    return made.ok ? (await read(made.value.id)).endsAt.toISOString() : made.failure.fields
  }
  expect(await ends({ startTime: '23:00', endTime: '00:30' })).toBe('2099-07-09T22:30:00.000Z')
  expect(await ends({ startTime: '23:00', endTime: '00:00' })).toBe('2099-07-09T22:00:00.000Z')
  // In the night to March 29, 2099, clocks in Berlin go from 02:00 to 03:00.
  const spring = { date: '2099-03-28', startTime: '23:00' }
  expect(await ends({ ...spring, endTime: '03:30' })).toBe('2099-03-29T01:30:00.000Z')
  expect(await ends({ ...spring, endTime: '02:30' })).toEqual({ endTime: [expect.stringContaining('Clocks skip')] })
})

it('hides the old address of an online event, and the link of an in-person one', async () => {
  const olga = await aMember('Olga', 'organizer')
  const link = { joinUrl: 'https://meet.example.org/x' }
  const { id } = valued(await createEvent(olga, input({ ...link, mode: 'online' })))
  expect(await read(id)).toMatchObject({ place: null, ...link })
  valued(await save(olga, id, { ...link, mode: 'in-person' }))
  expect(await read(id)).toMatchObject({ place: typed.place, joinUrl: null })
  valued(await save(olga, id, { ...link, mode: 'hybrid' }))
  expect(await read(id)).toMatchObject({ place: typed.place, ...link })
  // Also for values that were saved earlier.
  await db().event.update({ where: { id }, data: { mode: 'online' } })
  expect(await getEvent(olga, (await read(id)).slug)).toMatchObject({ place: null })
})

it('keeps the local time when the time zone changes', async () => {
  const { olga, id } = await anEvent()
  expect(await read(id)).toMatchObject({ startsAt: new Date('2099-07-10T01:00:00Z'), sequence: 0 })
  valued(await save(olga, id, { timeZone: 'Europe/Berlin' }))
  expect(await read(id)).toMatchObject({
    date: '2099-07-09',
    startTime: '18:00',
    startsAt: new Date('2099-07-09T16:00:00Z'),
    sequence: 1,
  })
  // The same zone in winter: the local time stays, the instant changes.
  valued(await save(olga, id, { timeZone: 'Europe/Berlin', date: '2099-12-10' }))
  expect(await read(id)).toMatchObject({ startTime: '18:00', startsAt: new Date('2099-12-10T17:00:00Z') })
})

it('seats the waitlist in order when seats are added, and removes no one', async () => {
  const { olga, id } = await anEvent({ capacity: '1' })
  const people = []
  for (const name of ['Ana', 'Bo', 'Cy', 'Di']) people.push(await aMember(name))
  for (const person of people) valued(await rsvpAsMember(person, id))

  valued(await save(olga, id, { capacity: '3' }))
  const guests = async () => valued(await getGuestList(olga, id)).guests.map(({ name, status }) => `${name} ${status}`)
  expect(await guests()).toEqual(['Ana going', 'Bo going', 'Cy going', 'Di waitlisted'])
  expect((await mailsOf('rsvp-seated')).map((mail) => mail.recipient)).toEqual(['bo@example.org', 'cy@example.org'])

  valued(await save(olga, id, { capacity: '1' }))
  expect(await guests()).toEqual(['Ana going', 'Bo going', 'Cy going', 'Di waitlisted'])
  valued(await save(olga, id, { capacity: '' }))
  expect(await guests()).toEqual(['Ana going', 'Bo going', 'Cy going', 'Di going'])
  expect(await mailsOf('rsvp-seated')).toHaveLength(3)
})

it('raises SEQUENCE and mails guests once if title, time or place change', async () => {
  const { olga, id } = await anEvent({ capacity: '2' })
  for (const name of ['Ana', 'Bo', 'Cy']) valued(await rsvpAsMember(await aMember(name), id))

  valued(await save(olga, id, { capacity: '2', summary: 'Other words.' }))
  expect(await read(id)).toMatchObject({ sequence: 0, summary: 'Other words.' })
  expect(await mailsOf('event-changed')).toEqual([])

  valued(await save(olga, id, { capacity: '2', startTime: '17:30' }))
  expect((await read(id)).sequence).toBe(1)
  const mails = await mailsOf('event-changed')
  expect(mails.map(({ recipient, payload }) => [recipient, payload])).toEqual([
    ['ana@example.org', expect.objectContaining({ sequence: 1 })],
    ['bo@example.org', expect.objectContaining({ sequence: 1 })],
  ])
  valued(await save(olga, id, { capacity: '2', startTime: '17:30', place: 'Front room' }))
  expect((await read(id)).sequence).toBe(2)
  expect(await mailsOf('event-changed')).toHaveLength(4)
  const waiting = await mailsOf('rsvp-waitlisted')

  valued(await save(olga, id, { capacity: '2', startTime: '17:30', place: 'Front room', title: 'Another title' }))
  expect((await read(id)).sequence).toBe(3)
  expect(await mailsOf('event-changed')).toHaveLength(6)
  expect(await mailsOf('rsvp-waitlisted')).toEqual(waiting)
})

it('mails no one about a past event', async () => {
  const { olga, id } = await anEvent()
  valued(await rsvpAsMember(await aMember('Ana'), id))
  const over = { startsAt: new Date('2023-04-07T01:00:00Z'), endsAt: new Date('2023-04-07T02:00:00Z') }
  await db().event.update({ where: { id }, data: { ...over, date: '2023-04-06' } })
  valued(await save(olga, id, { date: '2023-04-06', place: 'Corrected later' }))
  valued(await save(olga, id, { date: '2023-04-13' }))
  expect(await mailsOf('event-changed')).toEqual([])

  expect(await save(olga, id, { date: '2099-04-09' })).toMatchObject({
    failure: { fields: { date: [expect.stringContaining('Copy it')] } },
  })
  expect((await read(id)).date).toBe('2023-04-13')
})

it('mails no one when a draft or canceled event moves', async () => {
  const { olga, id } = await anEvent()
  valued(await rsvpAsMember(await aMember('Ana'), id))
  for (const [status, date] of [
    ['draft', '2099-08-13'],
    ['cancelled', '2099-09-10'],
  ] as const) {
    await db().event.update({ where: { id }, data: { status } })
    valued(await save(olga, id, { date }))
  }
  expect(await mailsOf('event-changed')).toEqual([])
})

it('is for organizers; moderators can see the RSVPs', async () => {
  const { olga, id } = await anEvent()
  const mia = await aMember('Mia')
  const refused = { ok: false, failure: { kind: 'forbidden' } }
  for (const actor of [visitor, mia]) {
    expect(await createEvent(actor, input())).toMatchObject(refused)
    expect(await editEvent(actor, id, 1, input())).toMatchObject(refused)
    expect(await publishEvent(actor, id)).toMatchObject(refused)
    expect(await assignModerator(actor, id, mia.email)).toMatchObject(refused)
    expect(await unassignModerator(actor, id, mia.id)).toMatchObject(refused)
  }
  expect(await getEventWithGuestCounts(visitor, id)).toMatchObject({ failure: { kind: 'unauthenticated' } })
  expect(await getEventWithGuestCounts(mia, id)).toMatchObject(refused)

  valued(await assignModerator(olga, id, mia.email))
  valued(await assignModerator(olga, id, mia.email))
  await db().event.update({ where: { id }, data: { status: 'draft' } })
  expect(await getEventWithGuestCounts(mia, id)).toMatchObject(refused)
  expect(await getEventWithGuestCounts(olga, id)).toMatchObject({ value: { moderators: [{ name: 'Mia' }] } })
  valued(await publishEvent(olga, id))
  expect(await getEventWithGuestCounts(mia, id)).toMatchObject({ value: { moderators: [{ name: 'Mia' }] } })
  expect(await editEvent(mia, id, 1, input())).toMatchObject(refused)
  valued(await unassignModerator(olga, id, mia.id))
  expect(await getEventWithGuestCounts(mia, id)).toMatchObject(refused)
})

it('lists an event that is over as past', async () => {
  const { olga } = await anEvent({ date: '2023-04-06' })
  expect(await listed(olga, 'upcoming')).toEqual([])
  expect(await listed(visitor, 'past')).toHaveLength(1)
})

it('allows a missing time only for past events', async () => {
  const { olga, id } = await anEvent({ date: '2023-04-06' })
  const open = anyEventBody.parse({ ...typed, date: '2023-04-06', startTime: '', endTime: '', place: '' })
  expect(await editEvent(olga, id, 1, open)).toMatchObject({
    failure: { fields: { startTime: ['The time is missing.'] } },
  })
  await db().event.update({ where: { id }, data: { startTime: null, endTime: null, place: null } })
  valued(await editEvent(olga, id, 1, { ...open, title: 'Chat #01' }))
  expect(await read(id)).toMatchObject({ title: 'Chat #01', startTime: null, place: null })
  valued(await save(olga, id, { date: '2023-04-06' }))
  expect(await read(id)).toMatchObject({ startTime: '18:00', startsAt: new Date('2023-04-07T01:00:00Z') })
})

it('reports invalid values at their fields', () => {
  const wrong = { date: '3000-01-01', startTime: '24:00', timeZone: 'Mars/Olympus', capacity: '0', place: '' }
  const checked = eventBody.safeParse({ ...typed, ...wrong, links: 'no address' })
  const fields = checked.error?.issues.map((issue) => issue.path.join('.'))
  expect(fields).toEqual(['date', 'startTime', 'timeZone', 'capacity', 'links'])
  expect(eventBody.safeParse({ ...typed, place: '' }).error?.issues[0]?.path).toEqual(['place'])
  expect(eventBody.safeParse({ ...typed, place: '', mode: 'online' }).success).toBe(true)
})
