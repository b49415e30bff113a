import { expect, it } from 'vitest'
import { checkIn } from '#domains/events/check-in/commands'
import { editEvent } from '#domains/events/edit/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { getEventsWithGuestsAt } from '#domains/events/venue/queries-guests-at-place'
import { getDirections, getMeetingLinkAndDoorCode, getVenue, saveVenue } from '#domains/events/venue/venue'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'

const place = 'Room 5, 12 Main Street'
const directions = 'The blue door.\nThird floor.'
const inPerson = { mode: 'in-person', place }

it('gives the door code to guests with a seat, by email and on the page, and directions to everyone', async () => {
  const [olga, ana, mia] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Mia')]
  const [event, next] = [await anEvent(inPerson), await anEvent(inPerson)]
  valued(await saveVenue(olga, { id: event.id, directions, doorCode: 'tulip#4' }))
  valued(await rsvpAsMember(ana, event.id))
  const known = { joinUrl: null, joinDetails: null, doorCode: 'tulip#4' }
  expect(await getMeetingLinkAndDoorCode(ana, event.id)).toEqual(known)
  expect(await getMeetingLinkAndDoorCode(olga, event.id)).toEqual(known)
  for (const actor of [mia, visitor]) expect(await getMeetingLinkAndDoorCode(actor, event.id)).toBeNull()
  expect(await getMeetingLinkAndDoorCode(ana, next.id)).toBeNull()
  expect(await getDirections(next)).toBe(directions)
  await deliver()
  const [mail] = await mailbox(ana.email)
  for (const said of ['Door code: tulip#4', 'Third floor.', 'https://www.google.com/maps/search/?api=1&query=Room+5'])
    expect(mail?.text).toContain(said)
  for (const { content } of mail?.attachments ?? []) expect(content).not.toContain('tulip')
  valued(await cancelRsvpAsMember(ana, event.id))
  expect(await getMeetingLinkAndDoorCode(ana, event.id)).toBeNull()
})

it('emails the QR code once someone was checked in at any event', async () => {
  async function getsQrCode(name: string) {
    const guest = await aMember(name)
    valued(await rsvpAsMember(guest, (await anEvent(inPerson)).id))
    await deliver()
    return (await mailbox(guest.email))[0]?.html.includes('src="data:image/png;base64,')
  }

  expect(await getsQrCode('Ana')).toBe(false)

  const { eventId, personId } = await db().rsvp.findFirstOrThrow()
  valued(await checkIn(await aMember('Olga', 'organizer'), eventId, { personId, came: true }))
  expect(await getsQrCode('Bo')).toBe(true)
})

it('gives guests with a seat in person or online only what they need for that', async () => {
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  const event = await anEvent({ mode: 'hybrid', place, separateSeats: true, joinDetails: 'Passcode: mocha' })
  valued(await saveVenue(olga, { id: event.id, doorCode: 'tulip#4' }))
  valued(await rsvpAsMember(ana, event.id, { mode: 'in-person' }))
  valued(await rsvpAsMember(bo, event.id, { mode: 'online' }))
  const online = { joinUrl: event.joinUrl, joinDetails: 'Passcode: mocha' }
  expect(await getMeetingLinkAndDoorCode(ana, event.id)).toEqual({
    joinUrl: null,
    joinDetails: null,
    doorCode: 'tulip#4',
  })
  expect(await getMeetingLinkAndDoorCode(bo, event.id)).toEqual({ ...online, doorCode: null })
  expect(await getMeetingLinkAndDoorCode(olga, event.id)).toEqual({ ...online, doorCode: 'tulip#4' })
  await deliver()
  const told = async ({ email }: { email: string }) => {
    const [mail] = await mailbox(email)
    // Calendar files fold long lines.
    const calendar = mail?.attachments.map(({ content }) => content.replaceAll('\r\n ', '')).join('\n')
    return [mail?.text.includes('How to join online:\nPasscode: mocha'), calendar?.includes('Passcode: mocha')]
  }
  expect([await told(ana), await told(bo)]).toEqual([
    [false, false],
    [true, true],
  ])
})

it('says how to join until an hour after the end, because meetings run over', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent()]
  valued(await rsvpAsMember(ana, event.id))
  const endedFor = async (minutes: number) => {
    const endsAt = new Date(Date.now() - minutes * 60_000)
    await db().event.update({
      where: { id: event.id },
      data: { endsAt, startsAt: new Date(endsAt.getTime() - 3_600_000) },
    })
    return (await getMeetingLinkAndDoorCode(ana, event.id))?.joinUrl
  }
  expect(await endedFor(59)).toBe(event.joinUrl)
  expect(await endedFor(61)).toBeUndefined()
})

it('keeps them when the spelling of the place is corrected, but not for another place', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent(inPerson)
  valued(await saveVenue(olga, { id: event.id, directions, doorCode: 'tulip#4' }))
  const times = { date: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  const moveTo = async (to: string, samePlace = false) => {
    const { revision } = await db().event.findUniqueOrThrow({ where: { id: event.id } })
    const edit = eventBody.parse({ title: 'Chat', ...times, mode: 'in-person', place: to })
    valued(await editEvent(olga, event.id, revision, edit, { samePlace }))
    return getVenue(olga, to)
  }
  expect(await moveTo('Room 5, 12 Main St', true)).toEqual({ directions, doorCode: 'tulip#4', revision: 1 })
  expect(await moveTo('Town library')).toBeNull()
})

it('needs an organizer, and an event with a place', async () => {
  const [olga, ana, online] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await anEvent()]
  const event = await anEvent(inPerson)
  expect(codeOf(await saveVenue(ana, { id: event.id, doorCode: '1' }))).toBe('organizers-only')
  expect(codeOf(await saveVenue(olga, { id: online.id, doorCode: '1' }))).toBe('no-place')
  expect(codeOf(await saveVenue(olga, { id: olga.id, doorCode: '1' }))).toBe('no-such-event')
  expect(await getVenue(ana, place)).toBeNull()
})

it('lists for organizers the events at a place that have guests in the room', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const hybrid = { mode: 'hybrid', place, separateSeats: true, capacity: 5, onlineSeats: 5 }
  const [withGuest, onlyOnline] = [await anEvent(inPerson), await anEvent(hybrid)]
  await anEvent(inPerson)
  for (const { id } of [withGuest, await anEvent({ ...inPerson, place: 'Elsewhere' })])
    valued(await rsvpAsMember(ana, id))
  valued(await rsvpAsMember(ana, onlyOnline.id, { mode: 'online' }))

  const later = await anEvent({ ...inPerson, startsAt: fromNow(90 * day), endsAt: fromNow(91 * day) })
  valued(await rsvpAsMember(ana, later.id))

  expect(await getEventsWithGuestsAt(olga, place, later.id)).toMatchObject([{ id: later.id }, { id: withGuest.id }])
  expect(await getEventsWithGuestsAt(ana, place, later.id)).toEqual([])
})
