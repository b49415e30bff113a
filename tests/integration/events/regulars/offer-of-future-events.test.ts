import { expect, it } from 'vitest'
import { acceptFutureEventsOption, getFutureEventsOptions } from '#domains/events/regulars/future-events'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import { getUndoSeriesPageData, undoSeriesBooking } from '#domains/events/rsvp/undo-series-booking'
import { createSeries } from '#domains/events/series/commands'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { db } from '#lib/db/client'
import { changeAddress } from '#tests/integration/support/change-address'
import { mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

async function aGuestOfASeries() {
  valued(await createSeries(await aMember('Olga', 'organizer'), seriesInput({ ahead: '2' })))
  const [first = '', second = ''] = (await db().event.findMany({ orderBy: { startsAt: 'asc' } })).map(({ id }) => id)
  const ana = await aMember('Ana')
  const optionsAt = (eventId: string) => getFutureEventsOptions(eventId, ana.email)
  const choicesAfterRsvp = async (eventId: string) => {
    valued(await rsvpAsMember(ana, eventId))
    return (await optionsAt(eventId)).map(({ choice }) => choice)
  }
  return { first, second, ana, optionsAt, choicesAfterRsvp }
}

it('offers invitations with the first seat, and a series with the first seat in it', async () => {
  const { first, second, choicesAfterRsvp } = await aGuestOfASeries()
  expect(await choicesAfterRsvp((await anEvent()).id)).toEqual(['invitations'])
  expect(await choicesAfterRsvp(first)).toEqual(['series'])
  expect(await choicesAfterRsvp(second)).toEqual([])
})

it('subscribes a guest and saves their next seat, each with one press', async () => {
  const { first, second, ana, optionsAt, choicesAfterRsvp } = await aGuestOfASeries()
  await choicesAfterRsvp(first)
  const options = await optionsAt(first)
  for (const option of [...options, ...options]) valued(await acceptFutureEventsOption(option))
  await runDueJobs()
  expect(await db().subscription.findMany()).toMatchObject([{ email: ana.email, source: 'rsvp', endedAt: null }])
  expect(await db().rsvp.findMany({ where: { eventId: second } })).toMatchObject([
    { personId: ana.id, status: 'going' },
  ])
  expect(await optionsAt(first)).toEqual([])
})

it('offers nothing to someone who unsubscribed', async () => {
  const { first, ana, choicesAfterRsvp } = await aGuestOfASeries()
  valued(await setOwnSubscription(ana, 'off'))
  expect(await choicesAfterRsvp(first)).toEqual([])
})

it('doesn’t undo an unsubscribe with a button from before', async () => {
  const { first, ana, optionsAt, choicesAfterRsvp } = await aGuestOfASeries()
  await choicesAfterRsvp(first)
  const token = (await optionsAt(first))[0]?.token ?? ''
  valued(await setOwnSubscription(ana, 'off'))
  expect(codeOf(await acceptFutureEventsOption({ choice: 'invitations', token }))).toBe('bad-link')
})

it('accepts a token only for its own choice and address, and offers none after a day', async () => {
  const { first, ana, optionsAt, choicesAfterRsvp } = await aGuestOfASeries()
  await choicesAfterRsvp(first)
  const token = (await optionsAt(first))[0]?.token ?? ''
  expect(codeOf(await acceptFutureEventsOption({ choice: 'series', token }))).toBe('bad-link')
  await db().rsvp.updateMany({ data: { createdAt: fromNow(-day) } })
  expect(await optionsAt(first)).toEqual([])
  await db().person.update({ where: { id: ana.id }, data: { email: 'new@example.org' } })
  expect(codeOf(await acceptFutureEventsOption({ choice: 'invitations', token }))).toBe('bad-link')
})

/** Saves a seat at one of two events, books the series by its link, and reads the email's Undo. */
async function aBookingByLink(at: 'first' | 'second' = 'first') {
  const guest = await aGuestOfASeries()
  await db().event.updateMany({ data: { capacity: 1 } })
  await guest.choicesAfterRsvp(guest[at])
  const options = await guest.optionsAt(guest[at])
  for (const option of [...options, ...options]) valued(await acceptFutureEventsOption(option))
  await runDueJobs()
  const mails = (await mailbox(guest.ana.email)).filter(({ subject }) => subject.startsWith('A seat every time'))
  expect(mails).toHaveLength(1)
  return { ...guest, undo: tokenIn(mails[0], 'undo-series') }
}

const allRsvps = () => db().rsvp.findMany({ orderBy: { event: { startsAt: 'asc' } } })

it('emails an Undo that gives the booked seats to the waitlist, and keeps the earlier one', async () => {
  const { first, second, ana, undo } = await aBookingByLink()
  const bo = await aMember('Bo')
  expect(valued(await rsvpAsMember(bo, second))).toBe('waitlisted')
  expect(await getUndoSeriesPageData(undo)).toMatchObject({ canUndo: true, dates: { length: 1 } })

  for (const done of await Promise.all([undoSeriesBooking(undo), undoSeriesBooking(undo)])) valued(done)
  await runDueJobs()
  expect(await allRsvps()).toMatchObject([
    { eventId: first, personId: ana.id, status: 'going' },
    { eventId: second, personId: bo.id, status: 'going' },
  ])
  expect(await getUndoSeriesPageData(undo)).toMatchObject({ canUndo: false })
})

it('takes an emailed seat out of the calendar, also after the series was turned off in Settings', async () => {
  const { ana, undo } = await aBookingByLink('second')
  valued(await setOwnRegularStatus(ana, (await db().series.findFirstOrThrow()).id, 'off'))
  valued(await undoSeriesBooking(undo))
  expect(await allRsvps()).toMatchObject([{ status: 'cancelled' }, { status: 'going' }])
  expect(await outbox('rsvp-cancelled')).toMatchObject([{ payload: { sequence: expect.any(Number) } }])
})

it('refuses an Undo that was altered, or sent to a former address', async () => {
  const { ana, undo } = await aBookingByLink()
  for (const token of ['', undo.replace(/\.\w+\./, '.0.'), undo.replace(/^[^.]+/, ana.id)])
    expect(codeOf(await undoSeriesBooking(token))).toBe('bad-link')
  await changeAddress(ana, 'new@example.org')
  expect(codeOf(await undoSeriesBooking(undo))).toBe('bad-link')
})

it.each([
  ['a link', false, 1],
  ['signing in', true, 0],
])('emails an Undo only if a link started the session: %s', async (_how, bySignIn, emails) => {
  const { ana } = await aGuestOfASeries()
  await db().session.updateMany({ data: { bySignIn } })
  valued(await setOwnRegularStatus(ana, (await db().series.findFirstOrThrow()).id, 'on'))
  expect(await outbox('series-booked')).toHaveLength(emails)
})
