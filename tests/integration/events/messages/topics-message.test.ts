import { expect, it } from 'vitest'
import { queueMessageMails } from '#domains/events/messages/commands'
import { getTopicsMessage, sendTopicsMessage } from '#domains/events/messages/topics-message'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { getTopicToDos } from '#domains/organize/organizer-to-dos'
import { db } from '#lib/db/client'
import { aGuest, aTopic } from '#tests/integration/support/board'
import { announce, decline, invitationOf, mailsTo, newsFor, timesIn } from '#tests/integration/support/invited-people'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aMember, anEvent, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'

/** Of three invited people, Bo has a seat, Cy can't make it, and Sue hasn't answered. */
async function invitedIn(days: number, titles = ['Clock skew', '[Pay here](https://example.org) <b>']) {
  const [olga, { id }] = [await aMember('Olga', 'organizer'), await anEvent(timesIn(days))]
  const [sue, bo, cy] = [await aSubscriber('sue'), await aSubscriber('bo'), await aSubscriber('cy')]
  await announce(olga, id)
  valued(await acceptInvitation(await invitationOf(bo), { name: 'Bo' }))
  valued(await decline(cy))

  const guest = await aGuest(id)
  for (const title of titles) await aTopic(guest, id, title)

  const preview = () => getTopicsMessage(olga, id, readTopicTeaser)
  const send = (topics: string) => sendTopicsMessage(olga, { id, topics }, readTopicTeaser)
  return { olga, id, sue, bo, cy, guest, preview, send, toDos: () => getTopicToDos(olga, readTopicTeaser) }
}

it('sends the previewed topics once, as text, to those who haven’t answered', async () => {
  const { id, sue, bo, cy, guest, preview, send, toDos } = await invitedIn(2.9)
  await sendDueInvitationsAndReminders()
  expect(await newsFor(sue), 'it is never sent by itself').toEqual(['You’re invited'])
  expect(await toDos()).toMatchObject([{ kind: 'send-topics', count: 1 }])

  const { topics, mail } = valued(await preview())
  expect(mail.text).toContain('- Clock skew')
  await aTopic(guest, id, 'Unseen')
  expect((await Promise.all([send(topics), send(topics)])).map(codeOf)).toContain('ok')

  expect(await newsFor(sue)).toEqual(['You’re invited', 'The topics so far'])
  expect([await newsFor(bo), await newsFor(cy)]).toEqual([['You’re invited', 'Your seat is saved'], ['You’re invited']])
  const [sent] = await mailsTo(sue)
  expect(sent?.text).toMatch(/- Clock skew.*Save my seat.*Can’t make it.*Unsubscribe/s)
  expect(sent?.text).not.toContain('Unseen')
  expect(sent?.html).toContain('[Pay here](https://example.org) &lt;b&gt;')

  expect(codeOf(await preview())).toBe('not-offered')
  expect(await toDos()).toMatchObject([{ kind: 'accept-topics', count: 1 }])
})

it.each([
  ['earlier than three days ahead', 3.1, undefined],
  ['without topics', 2, []],
])('isn’t offered %s', async (_when, days, titles) => {
  const { send, toDos } = await invitedIn(days, titles)
  expect([await toDos(), codeOf(await send(''))]).toEqual([[], 'not-offered'])
})

it('leaves To do two hours before the start', async () => {
  const { id, toDos } = await invitedIn(2)
  const toDosWithStartIn = async (ms: number) => {
    await db().event.update({ where: { id }, data: { startsAt: fromNow(ms) } })
    return toDos()
  }

  expect(await toDosWithStartIn(2.1 * hour)).toMatchObject([{ kind: 'send-topics' }])
  expect(await toDosWithStartIn(1.9 * hour)).toEqual([])
})

it('refuses if none of the previewed topics is left', async () => {
  const { preview, send } = await invitedIn(2)
  const { topics } = valued(await preview())

  await db().topic.updateMany({ data: { title: 'Reworded' } })
  expect(codeOf(await send(topics))).toBe('topics-changed')
})

it('skips someone who saves a seat while the email is queued', async () => {
  const { sue, preview, send } = await invitedIn(2)
  const { messageId } = valued(await send(valued(await preview()).topics))
  await queueMessageMails(messageId)

  valued(await acceptInvitation(await invitationOf(sue), { name: 'Sue' }))
  expect(await newsFor(sue)).toEqual(['You’re invited', 'Your seat is saved'])
})

it('isn’t offered for a full event', async () => {
  const { preview } = await invitedIn(2)
  await db().event.updateMany({ data: { capacity: 1 } })

  expect(await preview()).toMatchObject({ failure: { message: 'This event is full.' } })
})

it('is for organizers, and goes into the audit log', async () => {
  const { id, preview, send } = await invitedIn(2)
  const { topics } = valued(await preview())
  expect(codeOf(await sendTopicsMessage(await aMember('Mia'), { id, topics }, readTopicTeaser))).toBe('organizers-only')

  valued(await send(topics))
  const entries = await db().auditEntry.findMany({ orderBy: { act: 'asc' } })
  expect(entries.map(({ act }) => act)).toEqual(['event-announced', 'invitation-saved', 'message-sent'])
})
