import { expect, it } from 'vitest'
import { inviteNewSubscriber } from '#domains/events/invitations/new-subscribers'
import { countAnnouncementRecipients } from '#domains/events/invitations/store'
import { countInvitees } from '#domains/events/invitations/store-invitees'
import { queueMessageMails } from '#domains/events/messages/commands'
import { getMessagesForApi } from '#domains/events/messages/queries-api'
import { readNotesEmailBacklog } from '#domains/events/notes-recipients/store-pending'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { setOwnRegularStatus } from '#domains/events/rsvp/commands-own-regular'
import {
  getOwnStoppableSeries,
  getStoppableSeriesOfLink,
  setOwnSeriesStopped,
  setSeriesStoppedByLink,
} from '#domains/events/rsvp/stop-series'
import { getRegularStateOfLink, regularSeats } from '#domains/events/rsvp/unsubscribe-regular'
import { createSeries } from '#domains/events/series/commands'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import {
  applySubscriptionLinkAction,
  removeSubscriber,
  setOwnSubscription,
  unsubscribe,
} from '#domains/people/subscriptions/commands'
import { getUnsubscribePageData, makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { hasUnsubscribed } from '#domains/people/subscriptions/store'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { seedEmptySite } from '#domains/sample/seed'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { changeAddress } from '#tests/integration/support/change-address'
import { announce, decline, mailsTo, newsFor, sendMessage, timesIn } from '#tests/integration/support/invited-people'
import { reused } from '#tests/integration/support/reused'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

async function aSeries(organizer: Member, change: Parameters<typeof seriesInput>[0]) {
  const { id } = valued(await createSeries(organizer, seriesInput({ ahead: '2', ...change })))
  const [first, second] = await db().event.findMany({ where: { seriesId: id }, orderBy: { startsAt: 'asc' } })
  return { id, first: first?.id ?? '', second: second?.id ?? '' }
}

async function aSubscribedMember(name: string) {
  const member = await aMember(name)
  valued(await setOwnSubscription(member, 'on'))
  await runDueJobs()
  return member
}

/** Without an account. */
async function aSubscriber(email: string) {
  const data = { id: newId(), email, source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.create({ data })
  return { ...data, token: makeUnsubscribeToken(data.id) }
}

const twoSeries = reused(async () => {
  const olga = await aMember('Olga', 'organizer')
  const call = await aSeries(olga, { title: 'Call #1' })
  const papers = await aSeries(olga, { title: 'Papers #1', repeat: 'third' })
  const stop = { seriesId: call.id, action: 'stop' } as const
  const undo = { seriesId: call.id, action: 'undo' } as const
  return { olga, call, papers, stop, undo, ana: await aSubscribedMember('Ana') }
})

it('offers a choice among two public series, and keeps a stopped one listed', async () => {
  const { olga, ana, call, papers, stop, undo } = await twoSeries()
  const drafts = await aSeries(olga, { title: 'Secret', publishes: 'false' })
  expect(await getOwnStoppableSeries(ana)).toMatchObject([{ name: 'Call' }, { name: 'Papers' }])
  expect(codeOf(await setOwnSeriesStopped(ana, { ...stop, seriesId: drafts.id }))).toBe('no-such-series')

  valued(await setOwnSeriesStopped(ana, stop))
  await db().event.updateMany({ where: { seriesId: papers.id }, data: timesIn(-1) })
  expect(await getOwnStoppableSeries(ana)).toEqual([{ id: call.id, name: 'Call', isStopped: true }])

  valued(await setOwnSeriesStopped(ana, undo))
  expect(await getOwnStoppableSeries(ana)).toEqual([])
})

it('refuses a broken link, and names no series to a former member of a closed site', async () => {
  await seedEmptySite('Closed')
  const { ana, stop } = await twoSeries()
  for (const token of ['nonsense', makeUnsubscribeToken(newId())])
    expect(codeOf(await setSeriesStoppedByLink(token, stop))).toBe('bad-link')

  const link = { state: 'subscribed', email: ana.email } as const
  await db().site.updateMany({ data: { access: 'members' } })
  expect(await getStoppableSeriesOfLink(link)).toHaveLength(2)

  await db().person.update({ where: { id: ana.id }, data: { removedAt: new Date() } })
  expect(await getStoppableSeriesOfLink(link)).toEqual([])
  expect(codeOf(await setSeriesStoppedByLink(makeUnsubscribeToken(ana.id), stop))).toBe('removed')
})

it('invites only to the other series until Undo, and one click still stops both', async () => {
  const { olga, call, papers, stop, undo } = await twoSeries()
  const bo = await aSubscriber('bo@example.org')
  for (const _press of [1, 2]) valued(await setSeriesStoppedByLink(bo.token, stop))
  expect(await countAnnouncementRecipients(db(), call.first)).toBe(1)

  await announce(olga, call.first)
  await announce(olga, papers.first)
  expect(await mailsTo(bo)).toMatchObject([{ subject: expect.stringContaining('Papers') }])

  valued(await setSeriesStoppedByLink(bo.token, undo))
  await announce(olga, call.second)
  expect(await mailsTo(bo)).toHaveLength(2)

  valued(await unsubscribe(bo.token))
  expect(await countAnnouncementRecipients(db(), papers.second)).toBe(1)
})

it('drops a queued invitation, and invites a new subscriber to the other series', async () => {
  const { olga, call, papers, stop } = await twoSeries()
  await announce(olga, call.first)
  await announce(olga, papers.first)
  const bo = await aSubscriber('bo@example.org')
  await inviteNewSubscriber(bo.id)
  valued(await setSeriesStoppedByLink(bo.token, stop))
  expect(await newsFor(bo)).toEqual([])

  await inviteNewSubscriber(bo.id)
  expect(await mailsTo(bo)).toMatchObject([{ subject: expect.stringContaining('Papers') }])
})

it('stops messages, also queued ones, except those to guests', async () => {
  const { olga, ana, call, stop } = await twoSeries()
  await db().person.update({ where: { id: ana.id }, data: { tags: ['speaker'] } })
  await announce(olga, call.first)
  valued(await sendMessage(olga, call.first, { subscribers: true }))
  await queueMessageMails((await db().guestMessage.findFirstOrThrow()).id)
  valued(await setOwnSeriesStopped(ana, stop))

  expect(await newsFor(ana)).toEqual(['You’re invited'])
  expect(await countInvitees(db(), call.first)).toMatchObject({ unanswered: 0 })
  expect(valued(await getMessagesForApi(olga, call.first))).toMatchObject({
    recipients: { subscribers: 0, unanswered: 0 },
    tags: [{ count: 0 }],
  })

  valued(await rsvpAsMember(ana, call.first))
  valued(await sendMessage(olga, call.first, { going: true }))
  expect(await newsFor(ana)).toHaveLength(3)
})

it('ends being a regular, and keeps only the seat that they were told of, until Undo', async () => {
  const { ana, call, stop, undo } = await twoSeries()
  valued(await setOwnRegularStatus(ana, call.id, 'on'))
  await runDueJobs()
  for (const _press of [1, 2]) valued(await setOwnSeriesStopped(ana, stop))
  expect(await db().seriesRegular.count()).toBe(0)
  expect(await db().rsvp.findMany()).toMatchObject([{ eventId: call.first, status: 'going' }])

  valued(await setOwnSeriesStopped(ana, undo))
  await runDueJobs()
  expect([await db().seriesRegular.count(), await db().rsvp.count()]).toEqual([1, 2])

  valued(await setOwnSeriesStopped(ana, stop))
  valued(await setOwnRegularStatus(ana, call.id, 'on'))
  expect(await db().stoppedSeries.count()).toBe(0)
})

type Seat = { eventId: string; personId: string }

it.each<[string, (seat: Seat) => Promise<unknown>]>([
  ['a role', (seat) => db().eventRole.create({ data: { ...seat, role: 'host' } })],
  ['moderating', (data) => db().eventModerator.create({ data })],
  ['a plus-one', (where) => db().rsvp.updateMany({ where, data: { plusOnes: 1 } })],
  ['an answer', (where) => db().rsvp.updateMany({ where, data: { answers: [{ question: 'Lunch?', answer: 'Yes' }] } })],
  ['a calendar invite', (where) => db().rsvp.updateMany({ where, data: { sequence: 0 } })],
  ['no invitation to come', (where) => db().rsvp.updateMany({ where, data: { invitationDue: false } })],
  [
    'a cancellation',
    (where) => db().rsvp.updateMany({ where, data: { status: 'cancelled', cancelledAt: new Date() } }),
  ],
])('keeps a regular’s later RSVP with %s', async (_, act) => {
  const { ana, call, stop } = await twoSeries()
  valued(await setOwnRegularStatus(ana, call.id, 'on'))
  await runDueJobs()
  await act({ eventId: call.second, personId: ana.id })

  valued(await setOwnSeriesStopped(ana, stop))

  expect(await db().rsvp.count()).toBe(2)
})

it.each(['subscriber', 'past guest'])(
  'ends being a regular by the unsubscribe link of a %s, until Undo',
  async (who) => {
    const { ana, call, papers } = await twoSeries()
    const member = who === 'subscriber' ? ana : await aMember('Bo')
    const { email } = member
    const subscription = await db().subscription.findUnique({ where: { email } })
    const token = makeUnsubscribeToken((subscription ?? member).id)
    const counts = async () => [await db().seriesRegular.count(), await db().rsvp.count()]
    for (const { id } of [call, papers]) valued(await setOwnRegularStatus(member, id, 'on'))
    await runDueJobs()
    expect(await getRegularStateOfLink({ state: 'subscribed', email })).toBe('regular')

    for (const _press of [1, 2]) valued(await unsubscribe(token, regularSeats))
    const ended = { state: 'ended', email, undo: true } as const
    expect(await counts()).toEqual([0, 2])
    expect([await getUnsubscribePageData(token), await getRegularStateOfLink(ended)]).toEqual([ended, 'ended'])

    for (const _press of [1, 2]) valued(await applySubscriptionLinkAction(token, 'undo', regularSeats))
    await runDueJobs()
    expect(await counts()).toEqual([2, 4])
    expect(await db().subscription.findUnique({ where: { email } })).toEqual(subscription)
    expect(await hasUnsubscribed(db(), email)).toBe(false)

    valued(await setOwnSubscription(member, 'off'))
    expect(await counts()).toEqual([2, 4])
  },
)

it.each(['before', 'after'])('sends notes only to those who came, if stopped %s they are queued', async (when) => {
  const { olga, ana, call, stop } = await twoSeries()
  const absent = await aSubscribedMember('Bo')
  const declined = await aSubscribedMember('Cy')
  await announce(olga, call.first)
  valued(await decline(declined))
  for (const guest of [ana, absent]) valued(await rsvpAsMember(guest, call.first))
  await runDueJobs()
  await db().localMail.deleteMany()
  await db().rsvp.updateMany({ where: { personId: ana.id }, data: { cameAt: new Date() } })
  await db().event.update({ where: { id: call.first }, data: timesIn(-1) })
  const tree = { type: 'root', children: [] }
  await db().notes.create({ data: { eventId: call.first, markdown: '', tree, status: 'published' } })
  expect(await readNotesEmailBacklog(call.first)).toMatchObject({ guests: 2 })

  if (when === 'after') await emailNotesToGuests(call.first)
  for (const member of [ana, absent, declined]) valued(await setOwnSeriesStopped(member, stop))
  expect(await readNotesEmailBacklog(call.first)).toMatchObject({ others: 0, guests: when === 'before' ? 1 : 0 })
  await emailNotesToGuests(call.first)

  expect([await newsFor(ana), await newsFor(absent), await newsFor(declined)]).toEqual([['Thanks for coming'], [], []])
  expect((await mailsTo(ana))[0]?.text).not.toContain('Save my seat')
})

it('follows a changed address, and joins the choices of both', async () => {
  const { olga, ana, papers, stop } = await twoSeries()
  const talks = await aSeries(olga, { title: 'Talks' })
  const walks = await aSeries(olga, { title: 'Walks' })
  const other = await aSubscriber('ana@new.example.org')
  for (const seriesId of [stop.seriesId, papers.id]) valued(await setOwnSeriesStopped(ana, { ...stop, seriesId }))
  for (const { id } of [papers, talks, walks])
    valued(await setSeriesStoppedByLink(other.token, { ...stop, seriesId: id }))
  valued(await setOwnRegularStatus(ana, walks.id, 'on'))

  const series = await getOwnStoppableSeries(await changeAddress(ana, other.email))
  expect(series.map(({ isStopped }) => isStopped)).toEqual([true, true, true, false])
  expect(await db().stoppedSeries.count()).toBe(3)
})

it('forgets the choice with the subscription, unless there is an account', async () => {
  const { olga, ana, stop } = await twoSeries()
  const removed = await aSubscriber('bo@example.org')
  const expired = await aSubscriber('cy@example.org')
  for (const { token } of [removed, expired]) valued(await setSeriesStoppedByLink(token, stop))
  valued(await setOwnSeriesStopped(ana, stop))

  valued(await removeSubscriber(olga, removed.id))
  expect(await db().stoppedSeries.count()).toBe(2)

  await db().subscription.updateMany({ data: { endedAt: fromNow(-1100 * day) } })
  await purgeExpiredData()
  expect(await db().stoppedSeries.findMany()).toMatchObject([{ email: ana.email }])
})
