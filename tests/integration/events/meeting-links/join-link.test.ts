import { expect, it } from 'vitest'
import { checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { checkInSummary } from '#domains/events/check-in/view'
import { cancelEvent, editEvent } from '#domains/events/edit/commands'
import { getGuests } from '#domains/events/guests/queries'
import { guestListQuery } from '#domains/events/guests/schema'
import { getEventsPage } from '#domains/events/lists/queries'
import {
  checkInByMeetingLink,
  getMeetingLinkPageData,
  getMyMeetingLinkPath,
} from '#domains/events/meeting-links/meeting-links'
import { countMessageRecipients } from '#domains/events/messages/store'
import { getEvent, getEventWithGuestCounts } from '#domains/events/pages/queries'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'

const minute = 60_000
const startsIn = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })
const change = (event: Event, data: object) => db().event.update({ where: { id: event.id }, data })

/** RSVPs, and returns the token of the personal link in the invitation. */
async function linkOf(guest: Member, event: Event): Promise<string> {
  valued(await rsvpAsMember(guest, event.id))
  await deliver()
  return tokenIn((await mailbox(guest.email))[0], 'j')
}

const barrierOf = async (link: string) => (await getMeetingLinkPageData(visitor, link))?.barrier

it('leads to the meeting from 15 minutes before the start, and counts the guest as here', async () => {
  const [olga, ana, bo, event] = [
    await aMember('Olga', 'organizer'),
    await aMember('Ana'),
    await aMember('Bo'),
    await anEvent(),
  ]
  const [link, his] = [await linkOf(ana, event), await linkOf(bo, event)]
  expect(await getMeetingLinkPageData(visitor, link)).toMatchObject({
    name: 'Ana',
    barrier: 'early',
    opensAt: new Date(event.startsAt.getTime() - 15 * minute).toISOString(),
  })
  expect(codeOf(await checkInByMeetingLink(link))).toBe('too-early')
  await change(event, startsIn(14 * minute))
  expect(await barrierOf(link)).toBeNull()
  expect(await db().rsvp.count({ where: { cameAt: { not: null } } })).toBe(0)

  expect(valued(await checkInByMeetingLink(link))).toEqual({ to: event.joinUrl })
  const first = await db().rsvp.findFirstOrThrow({ where: { personId: ana.id } })
  expect(valued(await checkInByMeetingLink(link))).toEqual({ to: event.joinUrl })
  expect(await db().rsvp.findFirstOrThrow({ where: { personId: ana.id } })).toEqual(first)
  const { guests } = valued(await getCheckInList(olga, event.id))
  expect(guests).toMatchObject([
    { name: 'Ana', came: true, online: true },
    { name: 'Bo', came: false, online: false },
  ])
  expect(checkInSummary(guests)).toBe('1 of 2 here')
  valued(await checkIn(olga, event.id, { personId: ana.id, came: false }))
  expect(valued(await getCheckInList(olga, event.id)).guests.filter(({ came, online }) => came || online)).toEqual([])
  valued(await checkInByMeetingLink(his))
  expect(valued(await getGuests(olga, event.id, guestListQuery.parse({ show: 'came' }))).guests).toMatchObject([
    { name: 'Bo', cameOnline: true },
  ])
})

it('says why a guest cannot join', async () => {
  const [olga, ana, event] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await anEvent()]
  const link = await linkOf(ana, event)
  await change(event, { ...startsIn(0), joinUrl: null })
  expect([await barrierOf(link), codeOf(await checkInByMeetingLink(link))]).toEqual(['no-address', 'no-meeting-yet'])
  await change(event, { joinUrl: 'https://example.org/later' })
  expect(valued(await checkInByMeetingLink(link))).toEqual({ to: 'https://example.org/later' })
  for (const [data, barrier, code] of [
    [{ status: 'waitlisted' }, 'waitlisted', 'no-seat'],
    [{ status: 'waitlisted', awaitsApproval: true }, 'unapproved', 'no-seat'],
    [{ status: 'cancelled' }, 'canceled', 'no-seat'],
  ] as const) {
    await db().rsvp.updateMany({ data })
    expect([await barrierOf(link), codeOf(await checkInByMeetingLink(link))]).toEqual([barrier, code])
  }
  await db().rsvp.updateMany({ data: { status: 'going', awaitsApproval: false } })
  await change(event, { mode: 'in-person', place: 'Back room' })
  expect([await barrierOf(link), codeOf(await checkInByMeetingLink(link))]).toEqual(['in-person', 'seat-in-person'])
  valued(await cancelEvent(olga, event.id, 'The room is gone.'))
  expect([await barrierOf(link), codeOf(await checkInByMeetingLink(link))]).toEqual([
    'event-canceled',
    'event-cancelled',
  ])
  await change(event, { status: 'published', mode: 'online', ...startsIn(-2 * hour) })
  expect([await barrierOf(link), codeOf(await checkInByMeetingLink(link))]).toEqual(['over', 'event-over'])
})

it('says what else a guest needs, once the meeting is open', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent({ joinDetails: 'Passcode: mocha' })]
  const link = await linkOf(ana, event)
  const seen = async () => {
    const view = await getMeetingLinkPageData(visitor, link)
    return [view?.barrier, view?.details]
  }
  expect(await seen()).toEqual(['early', ''])
  await change(event, startsIn(0))
  expect(await seen()).toEqual([null, 'Passcode: mocha'])
  await change(event, { joinUrl: null, joinDetails: 'Call +1 555 0100.' })
  expect(await seen()).toEqual(['no-address', 'Call +1 555 0100.'])
  await db().rsvp.updateMany({ data: { status: 'cancelled' } })
  expect(await seen()).toEqual(['canceled', ''])
})

it('lets guests reconnect while a meeting runs over, but counts no one who comes only then', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent()]
  const link = await linkOf(ana, event)
  await change(event, startsIn(-hour - 59 * minute))
  expect(await barrierOf(link)).toBeNull()
  expect(valued(await checkInByMeetingLink(link))).toEqual({ to: event.joinUrl })
  expect(await db().rsvp.count({ where: { cameAt: { not: null } } })).toBe(0)
  await change(event, startsIn(-hour - 61 * minute))
  expect([await barrierOf(link), codeOf(await checkInByMeetingLink(link))]).toEqual(['over', 'event-over'])
})

it('survives a new email address and a later date, and refuses changed or foreign tokens', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent(startsIn(hour))]
  const link = await linkOf(ana, event)
  await db().person.update({ where: { id: ana.id }, data: { email: 'new@example.org' } })
  await change(event, startsIn(30 * day))
  expect(await barrierOf(link)).toBe('early')
  const rsvp = tokenIn((await mailbox('ana@example.org'))[0], 'rsvp')
  for (const bad of ['', 'nonsense', link.slice(0, -9), link.replace(/^[^.]*/, event.id), rsvp]) {
    expect(await getMeetingLinkPageData(visitor, bad)).toBeNull()
    expect(codeOf(await checkInByMeetingLink(bad))).toBe('bad-link')
  }
  await db().person.update({ where: { id: ana.id }, data: { removedAt: new Date() } })
  expect(await getMeetingLinkPageData(visitor, link)).toBeNull()
})

it('makes an email about a new address of the meeting unnecessary', async () => {
  const [olga, ana, event] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await anEvent()]
  await linkOf(ana, event)
  const { title, date, timeZone } = event
  const same = { title, date, startTime: '18:00', endTime: '19:00', timeZone, mode: 'online' }
  const save = async (edit: object) => {
    const { revision } = await db().event.findUniqueOrThrow({ where: { id: event.id } })
    valued(await editEvent(olga, event.id, revision, eventBody.parse({ ...same, ...edit })))
    return (await outbox('event-changed')).length
  }
  const before = await save({ joinUrl: 'https://example.org/room' })
  expect(await save({ joinUrl: 'https://example.org/other' })).toBe(before)
  expect(await save({ joinUrl: 'https://example.org/third', endTime: '19:30' })).toBe(before + 1)
  await deliver()
  expect((await mailbox(ana.email))[0]?.text).toContain('The time changed.')
})

it('is shown to signed-in guests, while hosts use the meeting’s own address', async () => {
  const [olga, mo, ana] = [await aMember('Olga', 'organizer'), await aMember('Mo'), await aMember('Ana')]
  const event = await anEvent()
  await db().eventModerator.create({ data: { eventId: event.id, personId: mo.id } })
  const pathFor = async (actor: Member) => {
    const seen = await getEvent(actor, event.slug)
    return seen && getMyMeetingLinkPath(actor, seen)
  }
  expect(await pathFor(ana)).toBeNull()
  for (const guest of [olga, mo, ana]) valued(await rsvpAsMember(guest, event.id))
  expect([await pathFor(olga), await pathFor(mo)]).toEqual([null, null])
  expect(await pathFor(ana)).toMatch(/^\/j\//)
  valued(await cancelRsvpAsMember(ana, event.id))
  expect(await pathFor(ana)).toBeNull()
})

it('tells who came last time, or who had a seat if no one counted', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, cy] = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy')]
  const past = await anEvent({ mode: 'hybrid', place: 'Back room' })
  const next = await anEvent()
  for (const guest of [ana, bo, cy]) valued(await rsvpAsMember(guest, past.id))
  await db().rsvp.updateMany({ where: { personId: ana.id }, data: { plusOnes: 2 } })
  await change(past, startsIn(-2 * hour))
  const numbers = async () => [
    (await getEvent(visitor, past.slug))?.came,
    (await getEventsPage(visitor, 'past', 1)).events[0]?.came,
    valued(await getEventWithGuestCounts(olga, past.id)).came,
    await countMessageRecipients(db(), next.id, ['last']),
  ]
  const mark = (guest: Member, cameOnline: boolean) =>
    db().rsvp.updateMany({ where: { personId: guest.id }, data: { cameAt: new Date(), cameOnline } })
  expect(await numbers()).toEqual([null, null, null, 3])
  // People online say nothing about those in the room.
  await mark(ana, true)
  expect(await numbers()).toEqual([null, null, null, 3])
  await mark(bo, false)
  expect(await numbers()).toEqual([4, 4, 4, 2])
  await change(past, { mode: 'online' })
  await db().rsvp.updateMany({ where: { personId: bo.id }, data: { cameAt: null } })
  // Without check-ins, the others may have got the call's link elsewhere.
  expect(await numbers()).toEqual([3, 3, 3, 3])
})
