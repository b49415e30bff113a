import type { ServerResponse } from 'node:http'
import { afterEach, expect, it, vi } from 'vitest'
import { cancelEvent } from '#domains/events/edit/commands'
import { invitationToken } from '#domains/events/invitations/mail'
import { cancelRsvpByLink } from '#domains/events/rsvp/commands'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import type { RsvpAction } from '#domains/events/schema'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { Batcher } from '#lib/db/transaction-batcher'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, outbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aPerson, aRequest, codeOf, hour, rsvpsOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

// People who RSVP at the same moment share a transaction. Each must get what they would have got alone.

afterEach(() => vi.restoreAllMocks())

/** Runs the presses so that they reach their queue in this order, in one turn, after `meanwhile`. */
async function together<T>(presses: (() => Promise<T>)[], meanwhile?: () => Promise<unknown>): Promise<T[]> {
  const { push } = Batcher.prototype
  const gate = Promise.withResolvers<void>()
  const answers: Promise<T>[] = []
  for (const press of presses) {
    const arrived = Promise.withResolvers<void>()
    vi.spyOn(Batcher.prototype, 'push').mockImplementationOnce(function (this: Batcher<unknown, unknown>, item) {
      arrived.resolve()
      return gate.promise.then(() => push.call(this, item))
    })
    answers.push(press())
    await arrived.promise
  }
  await meanwhile?.()
  gate.resolve()
  return Promise.all(answers)
}

type Choices = Omit<Extract<RsvpAction, { action: 'confirm' }>, 'action'>

/** Fills in the form for this person, and returns their press of Confirm. */
async function confirms(event: Event, name: string, choices: Choices = {}, address = '192.0.2.1') {
  const { link } = await aRequest(event, `${name}@example.org`)
  const context = { response: {} as ServerResponse, address, loopback: false, nonce: '' }
  return () => withRequestContext(context, () => actByRsvpLink(visitor, link, { action: 'confirm', ...choices }, name))
}

async function inOrder(event: Event): Promise<string[]> {
  const rsvps = (await rsvpsOf(event)).sort((a, b) => a.queuedAt.getTime() - b.queuedAt.getTime())
  return rsvps.map(({ person, status }) => `${person.email.split('@')[0]} ${status}`)
}

const transactionsOfRsvps = async () => (await db().$queryRaw<unknown[]>`SELECT DISTINCT xmin::text FROM "Rsvp"`).length

it('gives seats and places on the waitlist in the order of arrival, in one transaction', async () => {
  const event = await anEvent({ capacity: 4, plusOnes: 2 })
  const parties = { zoe: 1, yan: 2, xia: 0, wes: 1, val: 0, uma: 0 }
  const presses = []
  for (const [name, plusOnes] of Object.entries(parties)) presses.push(await confirms(event, name, { plusOnes }))
  await together(presses)
  expect(await inOrder(event)).toEqual([
    'zoe going',
    'yan waitlisted',
    'xia going',
    'wes waitlisted',
    'val going',
    'uma waitlisted',
  ])
  expect(await transactionsOfRsvps()).toBe(1)
  expect((await outbox('rsvp-confirmed')).map(({ recipient }) => recipient[0])).toEqual(['z', 'x', 'v'])
  expect((await outbox('rsvp-waitlisted')).map(({ recipient }) => recipient[0])).toEqual(['y', 'w', 'u'])
})

it('puts the next person behind all who are on the waitlist', async () => {
  const event = await anEvent({ capacity: 1 })
  await together([await confirms(event, 'ana'), await confirms(event, 'bo'), await confirms(event, 'cy')])
  // In a large batch, the last `queuedAt` is a few milliseconds in the future.
  await db().$executeRaw`UPDATE "Rsvp" SET "queuedAt" = "queuedAt" + interval '1 hour' WHERE "status" = 'waitlisted'`
  await together([await confirms(event, 'dee')])
  expect(await inOrder(event)).toEqual(['ana going', 'bo waitlisted', 'cy waitlisted', 'dee waitlisted'])
})

it('keeps each person’s session, answers, time zone, topic and proof of consent apart', async () => {
  const event = await anEvent({ questions: 'Allergies?' })
  await aMember('Olga', 'organizer')
  const done = await together([
    await confirms(event, 'bo', { answer1: 'Nuts', timeZone: 'Asia/Tokyo', subscribe: true }, '192.0.2.2'),
    await confirms(event, 'olga', { answer1: 'None' }),
    await confirms(event, 'ana', { answer1: 'Milk', topic: 'Leases', subscribe: true }, '192.0.2.3'),
  ])
  expect(await transactionsOfRsvps()).toBe(1)
  const [bo, olga, ana] = done.map((one) => valued(one).session)
  expect([bo?.email, olga, ana?.email]).toEqual(['bo@example.org', null, 'ana@example.org'])
  for (const [name, session] of Object.entries({ ana, bo }))
    expect(
      await db().session.findUnique({ where: { id: session?.id ?? '' }, include: { person: true } }),
    ).toMatchObject({ userAgent: name, person: { name } })
  expect(await rsvpsOf(event)).toMatchObject([
    { answers: [{ answer: 'Milk' }], timeZone: null },
    { answers: [{ answer: 'Nuts' }], timeZone: 'Asia/Tokyo' },
    { answers: [{ answer: 'None' }], timeZone: null },
  ])
  expect(await db().subscription.findMany({ orderBy: { email: 'asc' } })).toMatchObject([
    { email: 'ana@example.org', confirmedFrom: '192.0.2.3' },
    { email: 'bo@example.org', confirmedFrom: '192.0.2.2' },
  ])
  expect(await db().topic.findMany({ include: { author: true } })).toMatchObject([
    { title: 'Leases', author: { name: 'ana' } },
  ])
})

it('refuses only those who are refused alone, and keeps nothing of them', async () => {
  const event = await anEvent({ capacity: 2 })
  await aMember('Olga', 'organizer')
  const presses = [
    await confirms(event, 'ana'),
    await confirms(event, 'olga', { named: true }),
    await confirms(event, 'cy', { plusOnes: 1 }),
    await confirms(event, 'mal'),
    await confirms(event, 'bo'),
  ]
  await aPerson('Mal', { removedAt: new Date() })
  const done = await together(presses)
  expect(done.map(({ ok }) => ok)).toEqual([true, false, false, false, true])
  expect(new Set(done.map(codeOf)).size).toBe(4)
  expect(await inOrder(event)).toEqual(['ana going', 'bo going'])
  expect(await db().person.count({ where: { email: 'cy@example.org' } })).toBe(0)
  expect(await outbox('rsvp-confirmed')).toHaveLength(2)
})

it('counts a returning guest and a double click once', async () => {
  const event = await anEvent({ capacity: 2 })
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await actByRsvpLink(visitor, link, { action: 'confirm' }, ''))
  valued(await cancelRsvpByLink(link))
  const bo = await confirms(event, 'bo')
  const done = await together([await confirms(event, 'ana'), bo, bo, await confirms(event, 'cy')])
  expect(done.map((one) => valued(one).session?.email[0])).toEqual([undefined, 'b', undefined, 'c'])
  expect(await inOrder(event)).toEqual(['ana going', 'bo going', 'cy waitlisted'])
})

it('does the same for the links of invitations', async () => {
  const event = await anEvent({ capacity: 2 })
  const accepts = async (name: string) => {
    const agreed = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
    const subscriber = await db().subscription.create({
      data: { id: newId(), email: `${name}@example.org`, ...agreed },
    })
    return () => acceptInvitation(invitationToken(event, subscriber), { name })
  }
  const dee = await accepts('dee')
  valued(await dee())
  await aPerson('Bo')
  const done = await together([await accepts('cy'), dee, await accepts('bo'), await accepts('ana')])
  expect(done.map((one) => valued(one).created)).toEqual([true, false, true, true])
  expect(await inOrder(event)).toEqual(['dee going', 'cy going', 'bo waitlisted', 'ana waitlisted'])
  expect((await rsvpsOf(event)).map(({ person }) => person.name)).toEqual(['ana', 'Bo', 'cy', 'dee'])
  expect(await transactionsOfRsvps()).toBe(2)
})

it('creates nothing for someone who deleted their data while they waited', async () => {
  const [event, ana] = [await anEvent(), await aMember('Ana')]
  const presses = [await confirms(event, 'ana'), await confirms(event, 'bo')]
  const done = await together(presses, async () =>
    valued(await deleteOwnAccount(ana, { email: ana.email, words: false })),
  )
  expect(done.map(codeOf)).toEqual(['bad-link', 'ok'])
  expect(await db().person.findMany()).toMatchObject([{ email: 'bo@example.org' }])
})

it('refuses everyone if the event was canceled while they waited', async () => {
  const [event, olga] = [await anEvent(), await aMember('Olga', 'organizer')]
  const presses = [await confirms(event, 'ana'), await confirms(event, 'bo')]
  const done = await together(presses, async () => valued(await cancelEvent(olga, event.id, 'Snow')))
  expect(done.map(codeOf)).toEqual(['event-cancelled', 'event-cancelled'])
  expect(await db().person.findMany()).toMatchObject([{ id: olga.id }])
})

it('invites to the new time, and to that event alone, if its series was moved while they waited', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createSeries(olga, seriesInput()))
  const { revision } = await db().series.findUniqueOrThrow({ where: { id } })
  const event = await db().event.findFirstOrThrow({ orderBy: { startsAt: 'asc' } })
  const later = seriesInput({ startTime: '19:00', endTime: '20:00' })
  const presses = [await confirms(event, 'ana'), await confirms(event, 'bo')]
  const done = await together(presses, async () => valued(await editSeries(olga, id, revision, later)))
  expect(done.map(codeOf)).toEqual(['ok', 'ok'])
  const moved = await db().event.findUniqueOrThrow({ where: { id: event.id } })
  expect(moved.startsAt.getTime() - event.startsAt.getTime()).toBe(hour)
  const seat = { eventId: event.id, status: 'going', sequence: moved.sequence }
  expect(await db().rsvp.findMany()).toMatchObject([seat, seat])
  await deliver()
  for (const to of ['ana@example.org', 'bo@example.org'])
    expect(await invitations(to)).toMatchObject([{ start: moved.startsAt, sequence: moved.sequence }])
})
