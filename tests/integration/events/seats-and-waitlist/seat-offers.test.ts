import { expect, it } from 'vitest'
import { getEvent, getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpByLink, undoCancelByLink } from '#domains/events/rsvp/commands'
import type { RsvpAction } from '#domains/events/schema'
import { enqueueMail } from '#domains/mail/outbox'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, jobs, mailbox, outbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { anEvent, aRequest, codeOf, fromNow, hour, rsvpsOf, valued } from '#tests/support/community/factories'

const act = (link: string, action: RsvpAction) => actByRsvpLink(visitor, link, action, 'a test')

async function comes(event: Event, name: string, mode?: 'in-person' | 'online'): Promise<string> {
  const { link } = await aRequest(event, `${name}@example.org`)
  valued(await act(link, { action: 'confirm', name, mode }))
  return link
}

const inHours = (hours: number) => ({ startsAt: fromNow(hours * hour), endsAt: fromNow((hours + 1) * hour) })

const standing = async (event: Event) =>
  Object.fromEntries(
    (await rsvpsOf(event)).map(({ person, status, offeredUntil }) => [
      person.name,
      offeredUntil ? `${status}, offered` : status,
    ]),
  )

/** Ends all offers, then runs the job that was enqueued for this. */
async function passDeadline(event: Event): Promise<void> {
  expect(await jobs()).toContain('reconcile-seats')
  await db().rsvp.updateMany({ where: { offeredUntil: { not: null } }, data: { offeredUntil: fromNow(-1) } })
  await workers['reconcile-seats']({ eventId: event.id }, { attempt: 1, last: false })
}

it('offers a seat on the last day, and passes it on if no one accepts', async () => {
  const event = await anEvent({ capacity: 1, ...inHours(20) })
  const ana = await comes(event, 'ana')
  const bo = await comes(event, 'bo')
  const cy = await comes(event, 'cy')
  valued(await cancelRsvpByLink(ana))
  expect(await standing(event)).toEqual({ ana: 'cancelled', bo: 'waitlisted, offered', cy: 'waitlisted' })
  expect(await getEvent(visitor, event.slug)).toMatchObject({ capacity: 1, going: 0, waiting: 2, offered: 1 })
  // The seat is held: neither a new guest nor the one who left can take it.
  valued(await undoCancelByLink(ana))
  expect(await standing(event)).toMatchObject({ ana: 'waitlisted' })

  await deliver()
  const [offer] = await mailbox('bo@example.org')
  expect(offer?.subject).toBe('A seat opened up: Coffee Chat')
  expect(offer?.text).toMatch(/A seat opened up for you\.\sAccept\sby\s\w+,[^.]*\d\s[AP]M\sPT\./)
  expect(valued(await getRsvpLinkPageData(visitor, bo)).event.mine?.offeredUntil).not.toBeNull()
  expect(await standing(event)).toMatchObject({ bo: 'waitlisted, offered' })

  await passDeadline(event)
  expect(await standing(event)).toEqual({ ana: 'waitlisted, offered', bo: 'cancelled', cy: 'waitlisted' })
  expect(codeOf(await act(bo, { action: 'accept' }))).toBe('no-offer')
  await deliver()
  expect((await mailbox('bo@example.org'))[0]?.text).toContain('You didn’t accept the seat in time')

  valued(await act(ana, { action: 'accept' }))
  valued(await act(ana, { action: 'accept' }))
  expect(await standing(event)).toEqual({ ana: 'going', bo: 'cancelled', cy: 'waitlisted' })
  expect(await outbox('rsvp-seated')).toHaveLength(1)
  expect(valued(await getRsvpLinkPageData(visitor, ana)).asksStillComing).toBe(false)
  valued(await undoCancelByLink(bo))
  valued(await cancelRsvpByLink(cy))
  expect(await standing(event)).toEqual({ ana: 'going', bo: 'waitlisted', cy: 'cancelled' })
})

it('says that an offer close to the start becomes a seat, and keeps that promise', async () => {
  const event = await anEvent({ capacity: 1, ...inHours(3) })
  const ana = await comes(event, 'ana')
  for (const name of ['bo', 'cy']) await comes(event, name)
  valued(await cancelRsvpByLink(ana))
  await deliver()
  expect((await mailbox('bo@example.org'))[0]?.text).toContain('the seat is yours')

  await db().event.updateMany({ data: inHours(1.99) })
  await passDeadline(event)

  expect(await standing(event)).toEqual({ ana: 'cancelled', bo: 'going', cy: 'waitlisted' })
  expect(await outbox('rsvp-seated')).toMatchObject([{ recipient: 'bo@example.org' }])
})

it('reminds a guest of their open offer when the event is moved', async () => {
  const event = await anEvent({ capacity: 1, ...inHours(20) })
  const ana = await comes(event, 'ana')
  await comes(event, 'bo')
  valued(await cancelRsvpByLink(ana))
  await deliver()

  const { id: rsvpId } = await db().rsvp.findFirstOrThrow({ where: { status: 'waitlisted' } })
  await enqueueMail(db(), { kind: 'rsvp-waitlisted', to: 'bo@example.org', payload: { rsvpId, changed: true } })
  await deliver()

  expect((await mailbox('bo@example.org'))[0]?.text).toContain('A seat opened up for you. Please accept or decline')
})

it('keeps the seat of a guest who does not accept to switch, and switches at once to a free one', async () => {
  const apart = { mode: 'hybrid', place: 'Back room', separateSeats: true, capacity: 2, onlineSeats: 1 }
  const event = await anEvent({ ...apart, ...inHours(20) })
  const ana = await comes(event, 'ana', 'online')
  const bo = await comes(event, 'bo', 'in-person')
  valued(await act(bo, { action: 'switch', mode: 'online', wait: true }))
  valued(await act(ana, { action: 'switch', mode: 'in-person', wait: false }))
  expect(await standing(event)).toEqual({ ana: 'going', bo: 'going, offered' })
  await passDeadline(event)
  const [, rsvp] = await rsvpsOf(event)
  expect(rsvp).toMatchObject({ status: 'going', mode: 'in-person', wantedMode: null, offeredUntil: null })
  expect(await outbox('rsvp-cancelled')).toEqual([])
})

it('gives a seat to the next guest in the last two hours, and Undo does not take it back', async () => {
  const event = await anEvent({ capacity: 1, ...inHours(1.5) })
  const ana = await comes(event, 'ana')
  await comes(event, 'bo')

  valued(await cancelRsvpByLink(ana))
  valued(await undoCancelByLink(ana))
  expect(await standing(event)).toEqual({ ana: 'waitlisted', bo: 'going' })
  expect(await outbox('rsvp-seated')).toHaveLength(1)
})

it('gives a free seat to whoever asks after the start', async () => {
  const event = await anEvent({ capacity: 1, ...inHours(-0.2) })
  const [ana, bo] = [await comes(event, 'ana'), await comes(event, 'bo')]
  valued(await cancelRsvpByLink(ana))

  const cy = await comes(event, 'cy')
  expect(codeOf(await act(bo, { action: 'accept' }))).toBe('no-offer')
  expect(await standing(event)).toMatchObject({ bo: 'waitlisted', cy: 'going' })

  valued(await cancelRsvpByLink(cy))
  valued(await act(bo, { action: 'accept' }))
  expect(await standing(event)).toMatchObject({ bo: 'going' })
})

it('moves no one after the start, and gives a seat back to those who undo', async () => {
  const event = await anEvent({ capacity: 1, ...inHours(-0.2) })
  const ana = await comes(event, 'ana')
  const bo = await comes(event, 'bo')
  valued(await cancelRsvpByLink(ana))
  expect(await standing(event)).toEqual({ ana: 'cancelled', bo: 'waitlisted' })
  expect(await outbox('seat-offered')).toEqual([])
  expect(valued(await getRsvpLinkPageData(visitor, ana)).undo).toEqual({
    from: 'seat',
    seat: true,
    roles: [],
    getsNotes: false,
  })
  valued(await undoCancelByLink(ana))
  expect(await standing(event)).toEqual({ ana: 'going', bo: 'waitlisted' })
  // Bo waited for it, and still does after the same slip.
  valued(await cancelRsvpByLink(bo))
  expect(valued(await getRsvpLinkPageData(visitor, bo)).undo).toEqual({
    from: 'waitlist',
    seat: false,
    roles: [],
    getsNotes: false,
  })
  valued(await undoCancelByLink(bo))
  expect(await standing(event)).toEqual({ ana: 'going', bo: 'waitlisted' })
})

it('looks at the waitlist again when the first of two offers ends', async () => {
  const event = await anEvent({ capacity: 2, ...inHours(20) })
  const [ana, bo] = [await comes(event, 'ana'), await comes(event, 'bo')]
  for (const name of ['cy', 'di']) await comes(event, name)
  valued(await cancelRsvpByLink(ana))
  const first = fromNow(hour)
  await db().rsvp.updateMany({ where: { offeredUntil: { not: null } }, data: { offeredUntil: first } })
  valued(await cancelRsvpByLink(bo))
  expect(await standing(event)).toMatchObject({ cy: 'waitlisted, offered', di: 'waitlisted, offered' })
  const due = await db().$queryRaw`SELECT run_at FROM graphile_worker.jobs WHERE task_identifier = 'reconcile-seats'`
  expect(due).toEqual([{ run_at: first }])
})
