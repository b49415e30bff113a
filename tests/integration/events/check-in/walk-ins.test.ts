import { expect, it } from 'vitest'
import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { checkInSummary } from '#domains/events/check-in/view'
import { seatGuest } from '#domains/events/guests/commands'
import { getGuests } from '#domains/events/guests/queries'
import { guestListQuery } from '#domains/events/guests/schema'
import { countSeatedPeopleByEvent } from '#domains/events/lists/store'
import { readNotesEmailBacklog } from '#domains/events/notes-recipients/store-pending'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { getGuestListCsv } from '#domains/export/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aTopic } from '#tests/integration/support/board'
import { queued } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, fromNow, hour, rsvpsOf, valued } from '#tests/support/community/factories'

const soon = { startsAt: fromNow(hour), endsAt: fromNow(2 * hour) }
const cy = () => ({ id: newId(), name: 'Cy' })

it('seats everyone who is in the room, though the event is full, and takes it back', async () => {
  const event = await anEvent({ ...soon, capacity: 1 })
  const [olga, mo, ana, bo, eve] = [
    await aMember('Olga', 'organizer'),
    await aMember('Mo'),
    await aMember('Ana'),
    await aMember('Bo'),
    await aMember('Eve'),
  ]
  await db().eventModerator.create({ data: { eventId: event.id, personId: mo.id } })
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, event.id))
  await db().outgoingMail.deleteMany()

  const [nameless, named] = [cy(), { id: newId(), name: 'Di', email: 'di@example.org' }]
  for (const _twice of [1, 2])
    expect(valued(await addWalkIn(mo, event.id, nameless))).toEqual({ personId: nameless.id })
  const di = valued(await addWalkIn(mo, event.id, named)).personId
  expect(valued(await addWalkIn(olga, event.id, { ...named, id: newId() })).personId).toBe(di)
  valued(await checkIn(mo, event.id, { personId: bo.id, came: true }))
  const list = async () =>
    valued(await getCheckInList(mo, event.id)).guests.map(
      ({ name, status, came }) => `${name} ${status}${came ? ' here' : ''}`,
    )
  expect(await list()).toEqual(['Ana going', 'Bo going here', 'Cy going here', 'Di going here'])
  expect(await queued()).toEqual([])

  // They all count, so no one else gets a seat.
  expect(await getEvent(visitor, event.slug)).toMatchObject({ going: 4, capacity: 1 })
  expect(valued(await rsvpAsMember(eve, event.id))).toBe('waitlisted')
  for (const personId of [nameless.id, di, bo.id])
    for (const _twice of [1, 2]) valued(await checkIn(mo, event.id, { personId, came: false }))
  expect(await list()).toEqual(['Ana going', 'Bo waitlisted', 'Eve waitlisted'])
})

it('gives a free seat to no one else while people without an RSVP take it', async () => {
  const [event, olga, ana] = [
    await anEvent({ ...soon, capacity: 1 }),
    await aMember('Olga', 'organizer'),
    await aMember('Ana'),
  ]
  valued(await addWalkIn(olga, event.id, cy()))
  expect(valued(await rsvpAsMember(ana, event.id))).toBe('waitlisted')
})

it('counts and lists them after the event, and sends the notes to those with an address', async () => {
  const [event, olga] = [
    await anEvent({ startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) }),
    await aMember('Olga', 'organizer'),
  ]
  valued(await addWalkIn(olga, event.id, cy()))
  expect(valued(await getEventWithGuestCounts(olga, event.id)).came).toBe(1)
  valued(await addWalkIn(olga, event.id, { id: newId(), name: 'Di', email: 'di@example.org' }))
  expect(await getEvent(visitor, event.slug)).toMatchObject({ came: 2 })
  expect(await readNotesEmailBacklog(event.id)).toMatchObject({ guests: 1 })
  const rows = valued(await getGuestListCsv(olga, event.id)).text.split('\r\n')
  expect(rows.slice(1, 3)).toEqual([
    expect.stringMatching(/^Di,di@example\.org,going/),
    expect.stringMatching(/^Cy,,no RSVP,/),
  ])
})

it('refuses to add people early, to other events, and those who were blocked', async () => {
  const [event, olga, ana] = [await anEvent(soon), await aMember('Olga', 'organizer'), await aMember('Ana')]
  const di = { ...cy(), email: 'di@example.org' }
  expect(codeOf(await addWalkIn(olga, (await anEvent()).id, di))).toBe('too-early')
  expect(codeOf(await addWalkIn(olga, (await anEvent({ ...soon, status: 'cancelled' })).id, di))).toBe(
    'event-cancelled',
  )
  expect(codeOf(await addWalkIn(ana, event.id, di))).toBe('organizers-only')
  expect(codeOf(await addWalkIn(visitor, event.id, di))).toBe('sign-in-first')
  expect(await db().person.count({ where: { email: di.email } })).toBe(0)
  await db().person.update({ where: { id: ana.id }, data: { removedAt: new Date() } })
  expect(codeOf(await addWalkIn(olga, event.id, { ...di, name: 'Ana', email: ana.email }))).toBe('removed')
  expect(await rsvpsOf(event)).toEqual([])
})

it('lets organizers give a free seat to someone who waits, after the start', async () => {
  const event = await anEvent({ ...soon, startsAt: fromNow(-hour / 4), capacity: 1 })
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, event.id))
  expect(codeOf(await seatGuest(olga, event.id, bo.id))).toBe('event-full')
  valued(await cancelRsvpAsMember(ana, event.id))
  expect((await rsvpsOf(event)).map(({ status }) => status)).toEqual(['cancelled', 'waitlisted'])
  for (const _twice of [1, 2]) expect(valued(await seatGuest(olga, event.id, bo.id)).status).toBe('going')
  expect(await queued()).toContain('rsvp-seated bo@example.org')
})

it('lists callers last, and has one number of seats with a walk-in and a plus-one', async () => {
  const event = await anEvent({ ...soon, mode: 'hybrid', place: 'Back room', separateSeats: true, plusOnes: 1 })
  const olga = await aMember('Olga', 'organizer')
  valued(await rsvpAsMember(await aMember('Ana'), event.id, { mode: 'online' }))
  valued(await rsvpAsMember(await aMember('Bo'), event.id, { plusOnes: 1 }))
  valued(await addWalkIn(olga, event.id, cy()))

  expect(valued(await getCheckInList(olga, event.id)).guests.map(({ name }) => name)).toEqual(['Bo', 'Cy', 'Ana'])

  const pools = { 'in-person': { going: 3 }, online: { going: 1 } }
  expect(await getEvent(visitor, event.slug)).toMatchObject({ going: 4, pools })
  expect((await countSeatedPeopleByEvent([event.id])).get(event.id)).toBe(4)
  expect(valued(await getGuests(olga, event.id, guestListQuery.parse({}))).people.going).toBe(4)
})

it('counts people on the guest list, so that its numbers add up and agree with check-in', async () => {
  const event = await anEvent({ ...soon, startsAt: fromNow(hour / 6), plusOnes: 2, capacity: 7 })
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, di, ed] = [await aMember('Ana'), await aMember('Bo'), await aMember('Di'), await aMember('Ed')]
  valued(await rsvpAsMember(ana, event.id, { plusOnes: 2 }))
  for (const guest of [bo, di, ed]) valued(await rsvpAsMember(guest, event.id, { plusOnes: 1 }))
  valued(await checkIn(olga, event.id, { personId: ana.id, came: true }))
  valued(await addWalkIn(olga, event.id, cy()))
  // The board shows that Bo is here, but says nothing about Bo's plus-one.
  await aTopic({ sessionId: bo.sessionId, guest: null }, event.id)

  const { people } = valued(await getGuests(olga, event.id, guestListQuery.parse({})))
  expect(people).toMatchObject({ all: 10, going: 8, waitlisted: 2, came: 5, absent: 3 })
  expect(checkInSummary(valued(await getCheckInList(olga, event.id)).guests)).toBe('5 of 8 here')
  expect(await getEvent(visitor, event.slug)).toMatchObject({ going: 8, waiting: 2 })
})
