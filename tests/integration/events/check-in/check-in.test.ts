import { expect, it } from 'vitest'
import { checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { getGuests } from '#domains/events/guests/queries'
import { guestListQuery } from '#domains/events/guests/schema'
import { volunteerForRole } from '#domains/events/roles/commands'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import { getRoleHoldersAndOpenRoles } from '#domains/events/roles/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { db } from '#lib/db/client'
import { queued } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

it('lets two hosts check guests in at once, and shows who came and who did not', async () => {
  const [olga, mo, ana, bo] = await Promise.all([
    aMember('Olga', 'organizer'),
    ...['Mo', 'Ana', 'Bo'].map((name) => aMember(name)),
  ])
  if (!mo || !ana || !bo) throw new Error('Someone is missing.')
  const event = await anEvent()
  await db().eventModerator.create({ data: { eventId: event.id, personId: mo.id } })
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, event.id))
  const tick = { personId: ana.id, came: true }
  for (const done of await Promise.all([olga, mo, mo].map((host) => checkIn(host, event.id, tick)))) valued(done)
  const { guests } = valued(await getCheckInList(mo, event.id))
  expect(guests.map(({ name, came }) => [name, came])).toEqual([
    ['Ana', true],
    ['Bo', false],
  ])
  const list = (show: string) => getGuests(olga, event.id, guestListQuery.parse({ show }))
  expect(valued(await list('came'))).toMatchObject({
    found: 1,
    guests: [{ name: 'Ana' }],
    counts: { came: 1, absent: 1 },
  })
  expect(valued(await list('absent')).guests.map(({ name }) => name)).toEqual(['Bo'])

  const first = await db().rsvp.findFirstOrThrow({ where: { personId: ana.id } })
  valued(await checkIn(olga, event.id, tick))
  expect(await db().rsvp.findFirstOrThrow({ where: { personId: ana.id } })).toEqual(first)
  valued(await checkIn(olga, event.id, { ...tick, came: false }))
  expect(valued(await getCheckInList(olga, event.id)).guests.some(({ came }) => came)).toBe(false)
})

it('refuses guests, moderators of other events, and people without an RSVP', async () => {
  const [olga, ana, event, other] = [
    await aMember('Olga', 'organizer'),
    await aMember('Ana'),
    await anEvent(),
    await anEvent(),
  ]
  valued(await rsvpAsMember(ana, event.id))
  await db().eventModerator.create({ data: { eventId: other.id, personId: ana.id } })
  const tick = { personId: ana.id, came: true }
  expect(codeOf(await checkIn(ana, event.id, tick))).toBe('organizers-only')
  expect(codeOf(await getCheckInList(ana, event.id))).toBe('organizers-only')
  expect(codeOf(await checkIn(olga, other.id, tick))).toBe('no-such-guest')
  expect(codeOf(await checkIn(olga, olga.id, tick))).toBe('no-such-event')
})

it('lets hosts check guests in without email addresses, once an organizer accepts them', async () => {
  const event = await anEvent({ wantedHosts: 1 })
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  valued(await rsvpAsMember(bo, event.id))
  valued(await volunteerForRole(ana, event.id, 'host'))
  const tick = { personId: bo.id, came: true }
  expect(codeOf(await getCheckInList(ana, event.id))).toBe('organizers-only')
  expect(codeOf(await checkIn(ana, event.id, tick))).toBe('organizers-only')
  const isWaiting = async () =>
    valued(await getRoleHoldersAndOpenRoles(olga, event.id)).people.map(({ waits }) => waits)
  expect(await isWaiting()).toEqual([true])

  await db().outgoingMail.deleteMany()
  for (const _twice of [1, 2]) valued(await assignRole(olga, event.id, { role: 'host', email: ana.email }))
  expect(await isWaiting()).toEqual([false])
  expect(await queued()).toEqual([`event-role-assigned ${ana.email}`])
  valued(await checkIn(ana, event.id, tick))
  expect(valued(await getCheckInList(ana, event.id)).guests).toMatchObject([
    { name: 'Ana', email: null },
    { name: 'Bo', email: null, came: true },
  ])
  expect(codeOf(await getGuests(ana, event.id, guestListQuery.parse({})))).toBe('organizers-only')
  valued(await removeRole(olga, event.id, { role: 'host', personId: ana.id }))
  expect(codeOf(await getCheckInList(ana, event.id))).toBe('organizers-only')
})
