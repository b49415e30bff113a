import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { cancelEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import { announceEvent, queueAnnouncementMails } from '#domains/events/invitations/commands'
import { getNextEventForSubscriber } from '#domains/events/invitations/new-subscribers'
import { getAnnouncementState, getInviteeCounts } from '#domains/events/invitations/queries'
import { getFutureEventsOptions } from '#domains/events/regulars/future-events'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { skipSeriesDate } from '#domains/events/series/commands'
import { resendFailedMails } from '#domains/mail/commands'
import { setOwnSubscription, unsubscribe } from '#domains/people/subscriptions/commands'
import { leaveLocalMode } from '#domains/sample/leave-local-mode'
import { db, transaction } from '#lib/db/client'
import {
  announce,
  decline,
  endWithNotes,
  invitationOf,
  mailsTo,
  newsFor,
  sendMessage,
} from '#tests/integration/support/invited-people'
import { tokenIn } from '#tests/integration/support/mails'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'

/** Ana subscribes. Her thank-you for a series' first event invites her to the second. */
async function thanked({ subscribes = true, isHeld = false } = {}) {
  const series = await threeEvents()
  const ana = await aMember('Ana')
  if (subscribes) valued(await setOwnSubscription(ana, 'on'))
  if (isHeld) valued(await announceEvent(series.olga, series.second, { action: 'hold' }))
  valued(await rsvpAsMember(ana, series.first))
  await endWithNotes(series.olga, series.first)

  return { ...series, ana }
}

it('gives a guest who doesn’t subscribe a link to the next event and the offer to subscribe, and no more', async () => {
  const { olga, second, ana, editOne } = await thanked({ subscribes: false })
  await editOne(second, { date: '2099-02-13' }, { emailInvited: true })

  const [thanks, ...others] = await mailsTo(ana)
  expect(others).toEqual([])
  expect(thanks?.text).toMatch(/See the next event.*Email me about new events/s)
  expect(await getInviteeCounts(olga, second)).toMatchObject({ invited: 0 })
})

it('invites no one while the invitation is on hold, so the date can be skipped', async () => {
  const { olga, id, ana } = await thanked({ isHeld: true })

  expect((await mailsTo(ana))[0]?.text).not.toContain('/invitation/')
  valued(await skipSeriesDate(olga, id, '2099-02-12'))
})

it('counts the emails of an invitation that still wait, and offers those that were dropped again', async () => {
  const { olga, first } = await threeEvents()
  const sue = await aSubscriber('sue')
  const state = async () => getAnnouncementState(olga, await db().event.findUniqueOrThrow({ where: { id: first } }))
  valued(await announceEvent(olga, first))
  await queueAnnouncementMails(first)
  expect(await state()).toMatchObject({ mailed: 1, waiting: 1, late: 0 })

  valued(await cancelEvent(olga, first, 'Wrong button.', { emailInvited: true }))
  await runDueJobs()
  valued(await restoreEvent(olga, first, { emailInvited: true }))
  expect(await getInviteeCounts(olga, first)).toMatchObject({ invited: 0, unanswered: 0 })
  expect(await state()).toMatchObject({ mailed: 0, waiting: 0, late: 1 })

  valued(await announceEvent(olga, first, { action: 'send-late' }))
  expect(await newsFor(sue)).toEqual(['You’re invited'])
  expect(await state()).toMatchObject({ mailed: 1, waiting: 0, failed: 0, late: 0 })
})

it('tells someone whom a thank-you invited of a cancellation, although their invitation was dropped', async () => {
  const { olga, second, ana } = await thanked()
  valued(await announceEvent(olga, second))
  await queueAnnouncementMails(second)

  valued(await cancelEvent(olga, second, 'Snow.', { emailInvited: true }))
  expect(await newsFor(ana)).toEqual(['Thanks for coming', 'Canceled'])
})

it('counts the button in a thank-you, until its reader unsubscribes', async () => {
  const { olga, id, second, ana, editOne } = await thanked()
  expect(codeOf(await skipSeriesDate(olga, id, '2099-02-12'))).toBe('people-come')

  await editOne(second, { date: '2099-02-13' }, { emailInvited: true })
  const [changed] = await mailsTo(ana)
  expect(changed?.text).toMatch(/February 13.*Unsubscribe/s)

  valued(await unsubscribe(tokenIn(changed, 'unsubscribe')))
  valued(await cancelEvent(olga, second, 'Snow.', { emailInvited: true }))
  expect(await newsFor(ana)).toEqual(['Thanks for coming', 'Changed'])
})

it.each([
  ['hasn’t answered', 1],
  ['can’t make it', 0],
])('announces the event to a subscriber who %s after the thank-you %i times', async (answer, times) => {
  const { olga, second, ana } = await thanked()
  await aSubscriber('sue')
  if (answer === 'can’t make it') valued(await decline(ana))

  await announce(olga, second)
  expect((await newsFor(ana)).filter((news) => news === 'You’re invited')).toHaveLength(times)
})

it('offers every seat of the series once more after a first visit', async () => {
  const { second, ana } = await thanked()
  valued(await acceptInvitation(await invitationOf(ana), {}))

  expect(await getFutureEventsOptions(second, ana.email)).toMatchObject([{ choice: 'series' }])
})

it('counts a thank-you and a message from the local mailbox only once they are sent again', async () => {
  const { olga, second } = await thanked()
  await aSubscriber('sue')
  valued(await sendMessage(olga, second, { subscribers: true }))
  await runDueJobs()

  await leaveLocalMode()
  expect(await getInviteeCounts(olga, second)).toMatchObject({ invited: 0 })

  valued(await resendFailedMails(olga))
  await runDueJobs()
  expect(await getInviteeCounts(olga, second)).toMatchObject({ invited: 2 })

  await leaveLocalMode()
  valued(await unpublishEvent(olga, second))
})

it('sends a new subscriber the invitation that they missed, once, unless they have a seat', async () => {
  const { olga, first, second } = await threeEvents()
  await aSubscriber('sue')
  await announce(olga, first)

  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  valued(await rsvpAsMember(bo, second))
  for (const person of [ana, ana, bo]) valued(await setOwnSubscription(person, 'on'))

  expect([await newsFor(ana), await newsFor(bo)]).toEqual([['You’re invited'], ['Your seat is saved']])
  expect(await getInviteeCounts(olga, first)).toMatchObject({ invited: 2 })
})

it('offers a new subscriber the next event only on the page, until its invitation goes out', async () => {
  const [event, ana] = [await anEvent(), await aMember('Ana')]
  valued(await setOwnSubscription(ana, 'on'))
  const seatPath = async () => (await getNextEventForSubscriber(ana.email))?.seatPath ?? ''

  expect(await newsFor(ana)).toEqual([])
  expect(valued(await acceptInvitation((await seatPath()).replace('/invitation/', ''), {}))).toEqual({ created: true })

  await db().subscription.updateMany({ data: { askedAt: fromNow(-hour) } })
  expect(await seatPath()).toBe(`/events/${event.slug}#rsvp`)
})

it('takes over earlier announcements and messages in its migration', async () => {
  const { olga, first, second } = await threeEvents()
  await aSubscriber('sue')
  valued(await sendMessage(olga, second, { subscribers: true }))
  await runDueJobs()
  await db().invitation.deleteMany()

  const [file = ''] = globSync('prisma/migrations/*_invitations_record/migration.sql')
  await transaction(async (tx) => {
    // The migration reads a column that a later one drops.
    await tx.$executeRawUnsafe(`CREATE TEMP TABLE "Subscription" ON COMMIT DROP AS
      SELECT *, ARRAY['${first}'::uuid] AS "invitedTo" FROM public."Subscription"`)
    for (const [insert] of readFileSync(file, 'utf8').matchAll(/^INSERT[^;]+/gm)) await tx.$executeRawUnsafe(insert)
  })

  expect(await db().invitation.findMany({ orderBy: { announced: 'desc' } })).toMatchObject([
    { eventId: first, announced: true },
    { eventId: second, announced: false },
  ])
})
