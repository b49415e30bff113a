import { expect, it } from 'vitest'
import { readEvent } from '#domains/events/lists/store'
import { getEvent } from '#domains/events/pages/queries'
import {
  cancelRsvpAsMember,
  cancelRsvpByLink,
  rsvpAsMember,
  undoCancelAsMember,
  undoCancelByLink,
} from '#domains/events/rsvp/commands'
import { getMyUndoCancelPreview } from '#domains/events/rsvp/queries-undo-cancellation'
import type { EventPageView } from '#domains/events/view'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { retryDuringOutage } from '#lib/db/outage'
import { deliver, mailbox, outbox, queued } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, rsvpsOf, valued } from '#tests/support/community/factories'

const confirm = (link: string) => actByRsvpLink(visitor, link, { action: 'confirm', name: 'Ana' }, 'a test')

/** Requests and confirms an RSVP. Returns the link. */
async function comes(event: Event, email: string): Promise<string> {
  const { link } = await aRequest(event, email)
  valued(await confirm(link))
  return link
}

const statuses = async (event: Event) =>
  Object.fromEntries((await rsvpsOf(event)).map(({ person, status }) => [person.email.split('@')[0], status]))
const kinds = async (kind: 'rsvp-seated' | 'rsvp-confirmed' | 'rsvp-waitlisted' | 'rsvp-cancelled') =>
  (await outbox(kind)).map((mail) => mail.recipient)

const placeOf = async ({ slug }: Event, rsvp?: { personId: string }) =>
  (await readEvent(slug, rsvp?.personId ?? null))?.mine?.place ?? 0

it('gives 5 seats to 20 concurrent guests, and the others places in order', async () => {
  const event = await anEvent({ capacity: 5 })
  const requests = []
  for (let guest = 0; guest < 20; guest++) requests.push(await aRequest(event, `guest${guest}@example.org`))
  // On a slow machine some wait too long for a connection, and try again as a browser would after a 503.
  const done = await Promise.all(requests.map(({ link }) => retryDuringOutage(() => confirm(link))))
  expect(done.map(codeOf)).toEqual(Array(20).fill('ok'))

  const rsvps = await rsvpsOf(event)
  const waiting = rsvps.filter((rsvp) => rsvp.status === 'waitlisted')
  expect(rsvps.filter((rsvp) => rsvp.status === 'going')).toHaveLength(5)
  expect(waiting).toHaveLength(15)
  const places = await Promise.all(waiting.map((rsvp) => placeOf(event, rsvp)))
  expect(places.sort((a, b) => a - b)).toEqual(Array.from({ length: 15 }, (_, index) => index + 1))

  const told = (status: string) => rsvps.filter((rsvp) => rsvp.status === status).map((rsvp) => rsvp.person.email)
  expect((await kinds('rsvp-confirmed')).sort()).toEqual(told('going'))
  expect((await kinds('rsvp-waitlisted')).sort()).toEqual(told('waitlisted'))
  expect(await kinds('rsvp-seated')).toEqual([])
}, 60_000)

it('gives a freed seat to the first on the waitlist, with one mail', async () => {
  const event = await anEvent({ capacity: 1 })
  const ana = await comes(event, 'ana@example.org')
  for (const name of ['bo', 'cy']) await comes(event, `${name}@example.org`)
  valued(await cancelRsvpByLink(ana))
  valued(await cancelRsvpByLink(ana))
  expect(await statuses(event)).toEqual({ ana: 'cancelled', bo: 'going', cy: 'waitlisted' })
  expect(await kinds('rsvp-seated')).toEqual(['bo@example.org'])
  expect(await kinds('rsvp-cancelled')).toEqual(['ana@example.org'])
})

it('gives four seats freed at once to the first four on the waitlist', async () => {
  const event = await anEvent({ capacity: 4 })
  const links: string[] = []
  for (let guest = 0; guest < 10; guest++) links.push(await comes(event, `g${guest}@example.org`))
  await Promise.all(links.slice(0, 4).map(cancelRsvpByLink))
  const after = Object.values(await statuses(event))
  expect(after).toEqual([...Array(4).fill('cancelled'), ...Array(4).fill('going'), 'waitlisted', 'waitlisted'])
  expect((await kinds('rsvp-seated')).sort()).toEqual([4, 5, 6, 7].map((guest) => `g${guest}@example.org`))
}, 60_000)

it('returns the seat on undo if it is still free', async () => {
  const event = await anEvent({ capacity: 1 })
  const ana = await comes(event, 'ana@example.org')
  valued(await cancelRsvpByLink(ana))
  await Promise.all([undoCancelByLink(ana), undoCancelByLink(ana)])
  expect(await statuses(event)).toEqual({ ana: 'going' })
  expect(await kinds('rsvp-confirmed')).toEqual(['ana@example.org', 'ana@example.org'])
})

it('puts the guest first on the waitlist on undo if the seat is taken', async () => {
  const event = await anEvent({ capacity: 1 })
  const ana = await comes(event, 'ana@example.org')
  const bo = await comes(event, 'bo@example.org')
  await comes(event, 'cy@example.org')
  valued(await cancelRsvpByLink(ana))
  valued(await undoCancelByLink(ana))
  expect(await statuses(event)).toEqual({ ana: 'waitlisted', bo: 'going', cy: 'waitlisted' })
  const [first] = await rsvpsOf(event)
  expect(await placeOf(event, first)).toBe(1)
  valued(await cancelRsvpByLink(bo))
  expect(await statuses(event)).toEqual({ ana: 'going', bo: 'cancelled', cy: 'waitlisted' })
})

it('puts a member first on the waitlist on undo, also after the deadline for RSVPs', async () => {
  const event = await anEvent({ capacity: 1 })
  const mia = await aMember('Mia')
  valued(await rsvpAsMember(mia, event.id))
  const bo = await comes(event, 'bo@example.org')
  await comes(event, 'cy@example.org')
  await db().event.update({ where: { id: event.id }, data: { rsvpHours: 200 } })
  const undo = async () => getMyUndoCancelPreview(mia, (await getEvent(mia, event.slug)) as EventPageView)
  expect(await undo()).toBeNull()
  valued(await cancelRsvpAsMember(mia, event.id))
  expect(await undo()).toEqual({ from: 'seat', seat: false, roles: [], getsNotes: false })
  valued(await undoCancelAsMember(mia, event.id))
  valued(await undoCancelAsMember(mia, event.id))
  valued(await cancelRsvpByLink(bo))
  expect(await statuses(event)).toEqual({ bo: 'cancelled', cy: 'waitlisted', mia: 'going' })
})

it('returns the place on the waitlist on undo', async () => {
  const event = await anEvent({ capacity: 1 })
  await comes(event, 'ana@example.org')
  await comes(event, 'bo@example.org')
  const cy = await comes(event, 'cy@example.org')
  await comes(event, 'dee@example.org')
  valued(await cancelRsvpByLink(cy))
  valued(await undoCancelByLink(cy))
  const rsvps = await rsvpsOf(event)
  const places = await Promise.all(rsvps.slice(1).map((rsvp) => placeOf(event, rsvp)))
  expect(places).toEqual([1, 2, 3])
})

it('seats no one while there are more guests than seats', async () => {
  const event = await anEvent({ capacity: 2 })
  const ana = await comes(event, 'ana@example.org')
  await comes(event, 'bo@example.org')
  await comes(event, 'cy@example.org')
  await db().event.update({ where: { id: event.id }, data: { capacity: 1 } })
  valued(await cancelRsvpByLink(ana))
  expect(await statuses(event)).toEqual({ ana: 'cancelled', bo: 'going', cy: 'waitlisted' })
})

it('lets members RSVP and cancel with one click, idempotently', async () => {
  const event = await anEvent({ capacity: 1 })
  const mia = await aMember('Mia')
  const both = await Promise.all([rsvpAsMember(mia, event.id), rsvpAsMember(mia, event.id)])
  expect(both.map(valued)).toEqual(['going', 'going'])
  expect(await queued()).toEqual(['rsvp-confirmed mia@example.org'])
  await Promise.all([cancelRsvpAsMember(mia, event.id), cancelRsvpAsMember(mia, event.id)])
  expect(await kinds('rsvp-cancelled')).toEqual(['mia@example.org'])
  expect(codeOf(await rsvpAsMember(visitor, event.id))).toBe('sign-in-first')
})

it('refuses RSVPs and seats no one after the event is over or canceled', async () => {
  const event = await anEvent({ capacity: 1 })
  const ana = await comes(event, 'ana@example.org')
  await comes(event, 'bo@example.org')
  const { link: late } = await aRequest(event, 'cy@example.org')
  await db().event.update({ where: { id: event.id }, data: { status: 'cancelled' } })
  expect(codeOf(await confirm(late))).toBe('event-cancelled')
  expect(await db().person.count({ where: { email: 'cy@example.org' } })).toBe(0)
  valued(await cancelRsvpByLink(ana))
  expect(codeOf(await undoCancelByLink(ana))).toBe('event-cancelled')
  expect(await statuses(event)).toEqual({ ana: 'cancelled', bo: 'waitlisted' })

  await db().event.update({
    where: { id: event.id },
    data: { status: 'published', endsAt: new Date(Date.now() - 1000) },
  })
  expect(codeOf(await undoCancelByLink(ana))).toBe('event-over')
  expect(codeOf(await rsvpAsMember(await aMember('Mia'), event.id))).toBe('event-over')
})

it('sends only mails that are still accurate', async () => {
  const event = await anEvent()
  const ana = await comes(event, 'ana@example.org')
  valued(await cancelRsvpByLink(ana))
  valued(await undoCancelByLink(ana))
  valued(await cancelRsvpByLink(ana))
  await deliver()
  const subjects = (await mailbox('ana@example.org')).map((mail) => mail.subject)
  expect(subjects.sort()).toEqual(['Confirm your RSVP: Coffee Chat', 'RSVP canceled: Coffee Chat'])
})

it('limits how often the holder of a link can trigger mails by cancel and undo', async () => {
  const event = await anEvent({ capacity: 5 })
  const ana = await comes(event, 'ana@example.org')
  const back: string[] = []
  for (let round = 0; round < 8; round++) {
    valued(await cancelRsvpByLink(ana))
    back.push(codeOf(await undoCancelByLink(ana)))
  }
  expect(back).toEqual([...Array(5).fill('ok'), ...Array(3).fill('too-many-changes')])
  expect(await kinds('rsvp-cancelled')).toHaveLength(6)
})
