import { expect, it } from 'vitest'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { acceptFutureEventsOption, getFutureEventsOptions } from '#lib/events/future-events'
import { rsvpAsMember } from '#lib/events/rsvp/commands'
import { createSeries } from '#lib/events/series/commands'
import { setOwnSubscription } from '#lib/people/subscriptions/commands'
import { runDueJobs } from '#tests/support/due-jobs'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/factories'
import { seriesInput } from '#tests/support/series'

async function aGuestOfASeries() {
  valued(await createSeries(await aMember('Olga', 'organizer'), seriesInput({ ahead: '2' })))
  const [first = '', second = ''] = (await db().event.findMany({ orderBy: { startsAt: 'asc' } })).map(({ id }) => id)
  const ana = await aMember('Ana')
  const optionsAt = (eventId: string) => getFutureEventsOptions(visitor, eventId, ana.email)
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
