import { expect, it } from 'vitest'
import { getCheckInList } from '#domains/events/check-in/queries'
import { getGuestList } from '#domains/events/edit/queries'
import { addGuest, removeGuest } from '#domains/events/guests/commands'
import { getGuests, getRemovableGuest } from '#domains/events/guests/queries'
import { guestListQuery } from '#domains/events/guests/schema'
import { getGuestListCsv } from '#domains/export/queries'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

it('searches, filters and sorts the guests of an event in pages', async () => {
  const [olga, event, other] = [await aMember('Olga', 'organizer'), await anEvent(), await anEvent()]
  const people = Array.from({ length: 60 }, (_, at) => ({
    id: newId(),
    name: `Guest ${at}`,
    email: `g${at}@example.org`,
  }))
  await db().person.createMany({ data: people })
  const start = Date.UTC(2026, 0, 1)
  const rsvps = people.map(({ id: personId }, at) => ({
    ...{ id: newId(), eventId: event.id, personId },
    status: at < 55 ? ('going' as const) : ('waitlisted' as const),
    ...{ queuedAt: new Date(start + at), createdAt: new Date(start + at) },
  }))
  await db().rsvp.createMany({ data: rsvps })
  const ask = async (wish: Record<string, string>, eventId = event.id) =>
    valued(await getGuests(olga, eventId, guestListQuery.parse(wish)))

  const all = await ask({})
  expect(all).toMatchObject({
    found: 60,
    page: 1,
    pages: 2,
    counts: { all: 60, going: 55, waitlisted: 5, cancelled: 0 },
  })
  expect((await ask({ page: '9' })).guests.map(({ name }) => name)).toEqual(people.slice(50).map(({ name }) => name))
  expect((await ask({ show: 'waitlisted' })).guests.map(({ name }) => name)).toEqual(
    people.slice(55).map(({ name }) => name),
  )
  expect((await ask({ sort: 'latest' })).guests[0]?.name).toBe('Guest 59')
  expect((await ask({ sort: 'name' })).guests[1]?.name).toBe('Guest 1')
  expect(await ask({ q: 'g57@' })).toMatchObject({ found: 1, similar: false, guests: [{ name: 'Guest 57' }] })
  expect(await ask({ q: 'g57@', show: 'going' })).toMatchObject({ found: 0 })
  expect(await ask({ q: 'Gueest' })).toMatchObject({ similar: true, found: 60 })
  expect(await ask({}, other.id)).toMatchObject({ found: 0, guests: [] })
  expect(codeOf(await getGuests(await aMember('Mia'), event.id, guestListQuery.parse({})))).toBe('organizers-only')
})

it('keeps email addresses from moderators, also in searches', async () => {
  const [olga, mo, event] = [await aMember('Olga', 'organizer'), await aMember('Mo'), await anEvent()]
  await db().eventModerator.create({ data: { eventId: event.id, personId: mo.id } })
  valued(await addGuest(olga, event.id, { name: 'Ana', email: 'secret@example.org' }))
  const find = async (actor: Member, q: string) =>
    valued(await getGuests(actor, event.id, guestListQuery.parse({ q }))).guests.map(({ name, email }) => [name, email])
  expect(await find(olga, 'secret@')).toEqual([['Ana', 'secret@example.org']])
  expect(await find(mo, 'secret@')).toEqual([])
  expect(await find(mo, 'ana')).toEqual([['Ana', null]])
  const unaddressed = { guests: [{ name: 'Ana', email: null }] }
  expect(valued(await getCheckInList(mo, event.id))).toMatchObject(unaddressed)
  expect(valued(await getGuestList(mo, event.id))).toMatchObject(unaddressed)
  expect(codeOf(await getGuestListCsv(mo, event.id))).toBe('organizers-only')
})

it('tells a removed guest the reason, and offers nobody else for removal', async () => {
  const [olga, ana, event] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await anEvent()]
  valued(await addGuest(olga, event.id, { name: 'Ana', email: ana.email }))
  await deliver()
  expect((await mailbox(ana.email))[0]?.text).toMatch(/^An organizer saved you a seat\./)
  expect(await getRemovableGuest(olga, event.id, ana.id)).toMatchObject({ email: ana.email })
  expect(await getRemovableGuest(ana, event.id, ana.id)).toBeNull()
  for (const id of [olga.id, 'nobody', undefined]) expect(await getRemovableGuest(olga, event.id, id)).toBeNull()
  valued(await removeGuest(olga, event.id, ana.id, 'The room got smaller.'))
  await deliver()
  const [last] = await mailbox(ana.email)
  expect(last?.text).toContain('An organizer canceled your RSVP for this event.')
  expect(last?.text).toContain('The room got smaller.')
  expect(await getRemovableGuest(olga, event.id, ana.id)).toBeNull()
})

it('writes a guest list for other programs, without formulas', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await addGuest(olga, event.id, { name: '=1+1 José', email: 'jose@example.org' }))
  const { name, text } = valued(await getGuestListCsv(olga, event.id))
  expect(name).toBe(`guests-${event.slug}.csv`)
  const [header, row] = text.split('\r\n')
  expect(header).toBe('\ufeffname,email,status,joins,brings,RSVP’d at (UTC),checked in at (UTC),answers,state')
  expect(row).toMatch(/^'=1\+1 José,jose@example\.org,going,,0,\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,,,going$/)
  expect(codeOf(await getGuestListCsv(await aMember('Mia'), event.id))).toBe('organizers-only')
})

it('has each state and answer once in the short guest list', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent({ questions: 'Lunch?' })]
  valued(await addGuest(olga, event.id, { name: 'Ana', email: 'ana@example.org' }))
  await db().rsvp.updateMany({ data: { status: 'cancelled', answers: [{ question: 'Lunch?', answer: 'Soup' }] } })
  await db().walkIn.create({ data: { id: newId(), eventId: event.id, name: 'Bo', cameAt: new Date() } })
  const [header, ana, bo] = valued(await getGuestListCsv(olga, event.id, 'short')).text.split('\r\n')
  expect(header).toBe('\ufeffname,email,state,joins,brings,RSVP’d at (UTC),checked in at (UTC),Lunch?')
  expect(ana).toMatch(/^Ana,ana@example\.org,removed,,0,[\d :-]+,,Soup$/)
  expect(bo).toMatch(/^Bo,,no RSVP,/)
})
