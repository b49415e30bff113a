import { expect, it } from 'vitest'
import { getPersonalCalendarFeed } from '#domains/events/calendar/feeds'
import { editEvent } from '#domains/events/edit/commands'
import {
  getEvent,
  getEventIcsFile,
  getEventWithGuestCounts,
  getMeetingUrl,
  getRsvpLinkPageData,
} from '#domains/events/pages/queries'
import { cancelRsvpByLink, rsvpAsMember, undoCancelByLink } from '#domains/events/rsvp/commands'
import { eventBody, type RsvpAction } from '#domains/events/schema'
import { getCalendarToken } from '#domains/people/account/personal-calendar-url'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, mailbox, outbox, wordsOf } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, rsvpsOf, valued } from '#tests/support/community/factories'

const hybrid = { mode: 'hybrid', place: 'Back room', separateSeats: true }
const joinUrl = 'https://example.org/room'
const act = (link: string, action: RsvpAction) => actByRsvpLink(visitor, link, action, 'a test')

async function comes(event: Event, name: string, mode?: 'in-person' | 'online'): Promise<string> {
  const { link } = await aRequest(event, `${name}@example.org`)
  valued(await act(link, { action: 'confirm', name, mode }))
  return link
}

/** Each guest's status and seat, with the seat that they wait for. */
const seatsOf = async (event: Event) =>
  Object.fromEntries(
    (await rsvpsOf(event)).map(({ person, status, mode, wantedMode }) => [
      person.name,
      [status, mode, ...(wantedMode ? [`wants ${wantedMode}`] : [])].join(' '),
    ]),
  )

const newest = async (name: string) => (await mailbox(`${name}@example.org`))[0]

it('gives seats in person and online apart, each with a waitlist', async () => {
  const event = await anEvent({ ...hybrid, capacity: 1, onlineSeats: 2 })
  const ana = await comes(event, 'ana', 'in-person')
  await comes(event, 'bo')
  await comes(event, 'cy', 'online')
  await comes(event, 'dee', 'in-person')
  expect(await seatsOf(event)).toEqual({
    ana: 'going in-person',
    bo: 'waitlisted in-person',
    cy: 'going online',
    dee: 'waitlisted in-person',
  })
  expect(await getEvent(visitor, event.slug)).toMatchObject({
    ...{ capacity: 3, going: 2, waiting: 2 },
    pools: { 'in-person': { capacity: 1, going: 1, waiting: 2 }, online: { capacity: 2, going: 1, waiting: 0 } },
  })
  valued(await cancelRsvpByLink(ana))
  expect(await seatsOf(event)).toMatchObject({ bo: 'going in-person', dee: 'waitlisted in-person' })
  valued(await undoCancelByLink(ana))
  expect(await seatsOf(event)).toMatchObject({ ana: 'waitlisted in-person', cy: 'going online' })
})

it('switches at once if a seat is free; otherwise the guest keeps theirs, and can wait', async () => {
  const event = await anEvent({ ...hybrid, capacity: 1, onlineSeats: 1 })
  const ana = await comes(event, 'ana', 'in-person')
  const toOnline = { action: 'switch', mode: 'online', wait: false } as const
  valued(await act(ana, toOnline))
  valued(await act(ana, toOnline))
  expect(await seatsOf(event)).toEqual({ ana: 'going online' })
  expect(await outbox('rsvp-seated')).toHaveLength(1)

  const bo = await comes(event, 'bo', 'in-person')
  expect(codeOf(await act(bo, toOnline))).toBe('seats-taken')
  expect(await seatsOf(event)).toMatchObject({ bo: 'going in-person' })
  valued(await act(bo, { ...toOnline, wait: true }))
  expect(await seatsOf(event)).toMatchObject({ bo: 'going in-person wants online' })
  const { mine } = valued(await getRsvpLinkPageData(visitor, bo)).event
  expect(mine).toMatchObject({ state: 'going', place: 1, mode: 'in-person', wanted: 'online' })

  await comes(event, 'cy', 'in-person')
  valued(await cancelRsvpByLink(ana))
  expect(await seatsOf(event)).toEqual({ ana: 'cancelled online', bo: 'going online', cy: 'going in-person' })

  valued(await act(bo, { action: 'switch', mode: 'in-person', wait: true }))
  valued(await act(bo, { action: 'switch', mode: 'online', wait: false }))
  expect(await seatsOf(event)).toMatchObject({ bo: 'going online' })
})

it('refuses to switch without separate seats or a seat', async () => {
  const shared = await comes(await anEvent({ ...hybrid, separateSeats: false }), 'ana')
  expect(codeOf(await act(shared, { action: 'switch', mode: 'online', wait: false }))).toBe('seats-shared')
  const apart = await comes(await anEvent(hybrid), 'ana')
  valued(await cancelRsvpByLink(apart))
  expect(codeOf(await act(apart, { action: 'switch', mode: 'online', wait: false }))).toBe('not-confirmed')
})

it('tells the place to guests in person, and a personal link to those online', async () => {
  const event = await anEvent({ ...hybrid, joinUrl })
  const [mia, max] = [await aMember('Mia'), await aMember('Max')]
  valued(await rsvpAsMember(mia, event.id, { mode: 'in-person' }))
  valued(await rsvpAsMember(max, event.id, { mode: 'online' }))
  await deliver()
  const [toMia, toMax] = [await newest('mia'), await newest('max')]
  expect(toMia?.text).toContain('Back room')
  for (const link of [joinUrl, '/j/']) expect(wordsOf(toMia)).not.toContain(link)
  expect(toMax?.text).toContain('/j/')
  expect(JSON.stringify(toMax)).not.toContain(joinUrl)
  expect(JSON.stringify(toMax)).not.toContain('Back room')
  expect([await getMeetingUrl(mia, event.id), await getMeetingUrl(max, event.id)]).toEqual([null, joinUrl])
  const own = async (member: typeof mia) => getPersonalCalendarFeed((await getCalendarToken(member)) ?? '')
  expect(await own(mia)).toContain('Back room')
  for (const calendar of [await own(mia), (await getEventIcsFile(mia, event.slug))?.text])
    for (const link of [joinUrl, '/j/']) expect(calendar).not.toContain(link)
  for (const calendar of [await own(max), (await getEventIcsFile(max, event.slug))?.text]) {
    expect(calendar).toContain('/j/')
    expect(calendar).not.toContain(joinUrl)
  }
})

it('keeps everyone’s seat when an organizer separates seats, and tells guests only what concerns them', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ mode: 'hybrid', place: 'Back room', capacity: 3 })
  for (const name of ['ana', 'bo', 'cy']) await comes(event, name)
  const input = {
    ...{ title: event.title, date: event.date, startTime: '18:00', endTime: '19:00', timeZone: event.timeZone },
    ...{ mode: 'hybrid', place: 'Back room', joinUrl, capacity: '1', separateSeats: 'yes' },
  }
  const save = async (change: object) => {
    const { revision } = await db().event.findUniqueOrThrow({ where: { id: event.id } })
    valued(await editEvent(olga, event.id, revision, eventBody.parse({ ...input, ...change })))
  }
  await save({})
  const all = { ana: 'going in-person', bo: 'going in-person', cy: 'going in-person' }
  expect(await seatsOf(event)).toEqual(all)
  await deliver()
  expect((await newest('ana'))?.text).toContain('You can now choose to join in person or online.')

  const bo = await db().person.findUniqueOrThrow({ where: { email: 'bo@example.org' } })
  await db().rsvp.updateMany({ where: { personId: bo.id }, data: { mode: 'online' } })
  const before = await outbox('event-changed')
  await save({ joinUrl: 'https://example.org/other' })
  const told = (await outbox('event-changed')).slice(before.length)
  expect(told.map(({ recipient }) => recipient)).toEqual(['bo@example.org'])

  // A program that does not know separate seats leaves them as they are.
  await save({ separateSeats: undefined })
  expect(valued(await getEventWithGuestCounts(olga, event.id))).toMatchObject({
    separateSeats: true,
    onlineSeats: null,
  })
  expect(await seatsOf(event)).toEqual({ ...all, bo: 'going online' })
  await save({ separateSeats: 'no' })
  // The online seats are gone, and the others are taken.
  expect(await getEvent(visitor, event.slug)).toMatchObject({ pools: null, capacity: 1, going: 2, waiting: 1 })
})
