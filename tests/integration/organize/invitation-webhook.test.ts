import { expect, it } from 'vitest'
import { cancelEvent, editEvent, publishEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import { announceEvent, startAllDueAnnouncements } from '#domains/events/invitations/commands'
import { getAnnouncement } from '#domains/events/invitations/queries'
import { getSocialMediaPosts } from '#domains/events/invitations/queries-social-post'
import { addDays } from '#domains/events/recurrence/rules-event-dates'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { leaveLocalMode } from '#domains/sample/leave-local-mode'
import { db } from '#lib/db/client'
import { accepted, aGuest, aTopic, run } from '#tests/integration/support/board'
import { queued } from '#tests/integration/support/mails'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aWebhook, aWeeklySeries } from '#tests/integration/support/webhooks'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, day, fromNow, valued } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'

const invited = ['You’re invited: Tea']

async function scene() {
  const speaker = { name: 'Zoë Ng', line: 'Talk: Queues <& you>' }
  const event = await anEvent({ title: 'Tea', with: [speaker, { name: '東京 Labs' }] })
  return { event, olga: await aMember('Olga', 'organizer'), chat: await aWebhook('slack', ['event.invited']) }
}

/** The same with a subscriber, and a board on which only “Clock skew” is both approved and visible. */
async function sceneWithTopics() {
  const { event, olga, chat } = await scene()
  await aSubscriber('sue')
  const guest = await aGuest(event.id)
  await aTopic(guest, event.id, 'Clock skew')
  const withdrawn = await aTopic(guest, event.id, 'Withdrawn later')
  const hidden = await aTopic(guest, event.id, 'Hidden later')
  const reworded = await aTopic(guest, event.id, 'Reworded later')

  const { topics } = valued(await getAnnouncement(olga, event.id, readTopicTeaser))
  valued(await announceEvent(olga, event.id, { action: 'save', topics }))

  await aTopic(guest, event.id, 'Proposed later')
  accepted(await run(guest, event.id, { type: 'withdraw-topic', topicId: withdrawn }))
  accepted(await run(guest, event.id, { type: 'edit-topic', topicId: reworded, title: 'Buy now', details: '' }))
  await db().topic.updateMany({ where: { id: hidden }, data: { hidden: true } })
  await db().board.update({ where: { id: event.id }, data: { version: { increment: 1 } } })
  return { event, olga, chat }
}

const speakers = ['With:', '• Zoë Ng – Talk: Queues <& you>', '• 東京 Labs']
const topics = ['On the table so far:', '• Clock skew']

it.each([false, true])('names speakers and approved topics, with the Chatham House Rule %s', async (chathamHouse) => {
  const { event, olga, chat } = await sceneWithTopics()
  const program = await aWebhook('standard', ['event.invited'])
  const stored = await aWebhook('standard', ['event.published', 'event.changed', 'notes.published'])
  await db().event.update({ where: { id: event.id }, data: { chathamHouse } })
  valued(await announceEvent(olga, event.id))

  const link = expect.stringMatching(`/events/${event.slug}$`)
  expect(await chat.news()).toEqual([[...invited, expect.any(String), 'Online', ...speakers, ...topics, link]])
  expect((await program.bodies()).map(({ type, data }) => ({ type, data }))).toEqual([
    {
      type: 'event.invited',
      data: {
        event: expect.objectContaining({ slug: event.slug, with: event.with }),
        topics: [{ title: 'Clock skew', isLeftOver: false }],
      },
    },
  ])
  expect(await stored.news()).toEqual([])
})

it('gives the posts the same speakers and topics', async () => {
  const { event, olga } = await sceneWithTopics()
  const posts = await getSocialMediaPosts(olga, event.id, readTopicTeaser)

  expect(posts?.long).toContain(`\n\n${speakers.join('\n')}\n\n${topics.join('\n')}\n\nSave a seat: `)
  expect(posts?.short).toMatch(/^Tea\nZoë Ng – Talk: Queues <& you>\n東京 Labs\n.+\nOnline\n• Clock skew\nhttp\S+$/)
})

it('keeps the topics of a site for members only out of webhooks, and has no post there', async () => {
  const { event, olga, chat } = await sceneWithTopics()
  await closeSite(['example.org'])
  valued(await announceEvent(olga, event.id))

  const bodies = JSON.stringify(await chat.bodies())
  expect(bodies).toContain(invited[0])
  expect(bodies).not.toContain('Clock skew')
  expect(await getSocialMediaPosts(olga, event.id, readTopicTeaser)).toBeNull()
})

it('fires with the first invitation, and not with a test, a second round, a move or a return', async () => {
  const { event, olga, chat } = await scene()
  await aSubscriber('sue')
  valued(await announceEvent(olga, event.id, { action: 'try' }))
  expect(await chat.news()).toEqual([])

  await Promise.all([announceEvent(olga, event.id), announceEvent(olga, event.id)])
  expect(await chat.headlines()).toEqual(invited)

  await aSubscriber('tom')
  valued(await announceEvent(olga, event.id, { action: 'send-late' }))
  valued(await editEvent(olga, event.id, undefined, { date: addDays(event.date, 30) }))
  valued(await cancelEvent(olga, event.id, 'Snow'))
  valued(await restoreEvent(olga, event.id))
  await startAllDueAnnouncements()
  expect(await chat.news()).toEqual([])
  expect(await queued()).toContain('event-announced tom@example.org')
})

it('fires with the automatic invitation of each series, once the organizers had time to hold it', async () => {
  const olga = await aMember('Olga', 'organizer')
  const chat = await aWebhook('teams', ['event.invited'])
  await aSubscriber('sue')
  await aWeeklySeries(olga, { title: 'Tea', ahead: 1, inviteDays: 14 })
  await aWeeklySeries(olga, { title: 'Coffee', ahead: 1, inviteDays: 14, weekday: 'MO' })
  await startAllDueAnnouncements()
  expect(await chat.news()).toEqual([])

  await db().event.updateMany({ data: { inviteNoticeAt: fromNow(-day) } })
  await startAllDueAnnouncements()
  expect((await chat.headlines()).sort()).toEqual(['You’re invited: Coffee', 'You’re invited: Tea'])
})

it('fires when an invitation is due and there is no one to email, and not again for the first subscriber', async () => {
  const { event, olga, chat } = await scene()
  await db().event.updateMany({ data: { inviteDays: 14, inviteHeld: true } })
  await startAllDueAnnouncements()
  expect(await chat.news()).toEqual([])

  valued(await announceEvent(olga, event.id, { action: 'resume' }))
  await startAllDueAnnouncements()
  expect(await chat.headlines()).toEqual(invited)

  valued(await unpublishEvent(olga, event.id))
  valued(await publishEvent(olga, event.id))
  await startAllDueAnnouncements()
  await aSubscriber('sue')
  valued(await announceEvent(olga, event.id))
  expect(await chat.news()).toEqual([])
})

it('tells a new webhook of an invitation that still waits for its first subscriber', async () => {
  await anEvent({ title: 'Tea', inviteDays: 14 })
  await startAllDueAnnouncements()
  const chat = await aWebhook('slack', ['event.invited'])
  await startAllDueAnnouncements()

  expect(await chat.headlines()).toEqual(invited)
})

it('doesn’t fire for an invitation that went out before the webhook, an upgrade or an import', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ inviteDays: 14 })
  await aSubscriber('sue')
  valued(await announceEvent(olga, event.id))
  await runDueJobs()

  const chat = await aWebhook('slack', ['event.invited'])
  await startAllDueAnnouncements()
  await aSubscriber('tom')
  valued(await announceEvent(olga, event.id, { action: 'send-late' }))
  expect(await chat.news()).toEqual([])
})

it('fires again when an invitation that only reached the local mailbox is really sent', async () => {
  const { event, olga, chat } = await scene()
  await aSubscriber('sue')
  valued(await announceEvent(olga, event.id))
  expect(await chat.headlines()).toEqual(invited)

  await leaveLocalMode()
  valued(await announceEvent(olga, event.id))
  expect(await chat.headlines()).toEqual(invited)
})

it('invites no one to an event that was canceled before the worker got to it', async () => {
  const { event, olga, chat } = await scene()
  await aSubscriber('sue')
  valued(await announceEvent(olga, event.id))
  valued(await cancelEvent(olga, event.id, 'Snow'))

  expect(await chat.news()).toEqual([])
})
