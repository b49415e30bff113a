import { expect, it } from 'vitest'
import { buildCarryOverMailBlocks } from '#domains/board/mail-carry-over'
import { announceEvent, startAllDueAnnouncements } from '#domains/events/invitations/commands'
import { getAnnouncement, getTopicsToAccept } from '#domains/events/invitations/queries'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { db } from '#lib/db/client'
import { aMember as aBoardMember, accepted, aGuest, aTopic, joins, run } from '#tests/integration/support/board'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'
import { endWithNotes, timesIn } from '#tests/integration/support/invited-people'
import { mailbox } from '#tests/integration/support/mails'
import { aSubscriber } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, day, fromNow, hour, valued } from '#tests/support/community/factories'

// Anyone can propose a topic, so an email has only those that an organizer saw in a preview, or published in notes.

const unseen = 'Seats now cost 10 euros'

async function scene() {
  const event = await anEvent({ startsAt: fromNow(6.9 * day), endsAt: fromNow(6.9 * day + hour) })
  const [olive, sue, guest] = [await aMember('Olive', 'organizer'), await aSubscriber('sue'), await aGuest(event.id)]
  const preview = async () => valued(await getAnnouncement(olive, event.id, readTopicTeaser))
  const received = async (email = sue.email) => {
    await runDueJobs()
    return (await mailbox(email))[0]?.text
  }
  return { event, olive, guest, preview, received, propose: (title: string) => aTopic(guest, event.id, title) }
}

it('sends the topics of the preview, but none that were proposed or reworded since', async () => {
  const { event, olive, guest, preview, received, propose } = await scene()
  await propose('Clock skew')
  const topicId = await propose('Harmless')
  const { mail, topics } = await preview()
  expect(mail.text).toContain('- Clock skew\n- Harmless')
  await propose(`${unseen}, before Send`)
  valued(await announceEvent(olive, event.id, { action: 'send', topics }))
  await propose(`${unseen}, after Send`)
  accepted(await run(guest, event.id, { type: 'edit-topic', topicId, title: unseen, details: '' }))
  const text = await received()
  expect(text).toContain('- Clock skew\n\n')
  expect(text).not.toContain(unseen)
  expect((await preview()).mail.text).not.toContain(unseen)
})

it('keeps the topics of a scheduled invitation, also left-over ones after the board got its first', async () => {
  const past = { startsAt: fromNow(-30 * day), endsAt: fromNow(-30 * day + hour) }
  await db().event.update({ where: { id: (await aClosedMeeting()).eventId }, data: past })
  const { event, olive, preview, received, propose } = await scene()
  valued(await announceEvent(olive, event.id, { action: 'save', topics: (await preview()).topics }))
  await propose(unseen)
  await db().event.update({ where: { id: event.id }, data: { inviteDays: 14, inviteNoticeAt: fromNow(-day) } })
  await startAllDueAnnouncements()
  const text = await received()
  expect(text).toContain('- Left over')
  expect(text).not.toContain(unseen)
})

it.each(['by itself', 'by a program'])('has no topics if it is sent %s without a preview', async (how) => {
  const { event, olive, received, propose } = await scene()
  await propose(unseen)
  await db().event.update({ where: { id: event.id }, data: { inviteDays: 14, inviteNoticeAt: fromNow(-day) } })
  if (how === 'by itself') await startAllDueAnnouncements()
  else valued(await announceEvent(olive, event.id))
  const text = await received()
  expect(text).toContain('Save my seat')
  expect(text).not.toContain(unseen)
})

it('gives the first reminder the same topics', async () => {
  const { event, olive, preview, received, propose } = await scene()
  await propose('Clock skew')
  valued(await announceEvent(olive, event.id, { action: 'save', topics: (await preview()).topics }))
  await propose(unseen)
  const bo = await aMember('Bo')
  valued(await rsvpAsMember(bo, event.id))
  await runDueJobs()
  await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-9 * day) } })
  await sendDueInvitationsAndReminders()
  const text = await received(bo.email)
  expect(text).toContain('- Clock skew')
  expect(text).not.toContain(unseen)
})

it.each([
  ['- Left over (0 votes)', true],
  ['- Left over from lunch', false],
])('takes a left-over topic as approved if the published notes say “%s”: %s', async (line, isApproved) => {
  const { event, olive, preview, received, propose } = await scene()
  await endWithNotes(olive, (await aClosedMeeting()).eventId, `## Not reached\n\n${line}`)
  await propose(unseen)
  expect((await preview()).mail.text).toContain('- Left over')
  const toAccept = await getTopicsToAccept(olive, event.id, readTopicTeaser)
  expect(toAccept?.newTitles.includes('Left over')).toBe(!isApproved)

  valued(await announceEvent(olive, event.id))
  const text = await received()
  expect(text?.includes('- Left over')).toBe(isApproved)
  expect(text).not.toContain(unseen)
})

it('lists only the topics that are left over from the last meeting, also to their author', async () => {
  const { event, olive, preview } = await scene()
  await db().event.update({ where: { id: (await aClosedMeeting()).eventId }, data: timesIn(-30) })
  const { personId } = await db().participant.findFirstOrThrow({ where: { topics: { some: { title: 'Left over' } } } })
  const toAuthor = () =>
    buildCarryOverMailBlocks({ personId: personId ?? '', eventId: event.id }, 'https://example.org')
  expect((await preview()).mail.text).toContain('- Left over')
  expect(await toAuthor()).not.toEqual([])

  await endWithNotes(olive, (await anEvent()).id)
  expect((await preview()).mail.text).not.toContain('Left over')
  expect(await toAuthor()).toEqual([])
})

it('asks the organizer about new topics before an automatic invitation, and sends those that stay public', async () => {
  const { event, olive, received, propose } = await scene()
  await propose('Clock skew')
  const id = await propose(unseen)
  await db().event.update({ where: { id: event.id }, data: { inviteDays: 14 } })
  await startAllDueAnnouncements()
  expect(await received(olive.email)).toMatch(/New topics.*- Clock skew.*\/announce/is)

  const toAccept = () => getTopicsToAccept(olive, event.id, readTopicTeaser)
  valued(await announceEvent(olive, event.id, { action: 'save', topics: (await toAccept())?.hashes }))
  expect(await toAccept()).toBeNull()

  await db().topic.updateMany({ where: { id }, data: { hidden: true } })
  await db().event.update({ where: { id: event.id }, data: { inviteNoticeAt: fromNow(-day) } })
  await startAllDueAnnouncements()
  expect(await received()).toContain('- Clock skew')
  expect(await received()).not.toContain(unseen)
})

it('shows no secret topics, not even in the preview', async () => {
  const { preview, propose } = await scene()
  await propose(unseen)
  expect((await preview()).mail.text).toContain(unseen)

  await db().board.updateMany({ data: { topicsHidden: true } })
  expect((await preview()).mail.text).not.toContain(unseen)
})

it.each([
  [23, 'tomorrow'],
  [3, 'today'],
])('lists the topics in a reminder %i hours ahead, and says “%s”', async (hours, word) => {
  const { event, olive, preview, received, propose } = await scene()
  await propose('Clock skew')
  valued(await announceEvent(olive, event.id, { action: 'save', topics: (await preview()).topics }))

  const offset = new Date().getUTCHours() - 12
  const zoneAtNoon = `Etc/GMT${offset < 0 ? '' : '+'}${offset}`
  const bo = await aMember('Bo')
  valued(await rsvpAsMember(bo, event.id, { timeZone: zoneAtNoon }))
  await runDueJobs()

  await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-9 * day) } })
  await db().event.update({ where: { id: event.id }, data: timesIn(hours / 24) })
  await sendDueInvitationsAndReminders()
  expect(await received(bo.email)).toMatch(new RegExp(`We meet ${word}\\..*- Clock skew`, 's'))
})

it.each([150, 20, 0.5])('counts the topics that a guest can read, %d hours before, and quotes none', async (hours) => {
  const { event, received, propose } = await scene()
  const moderator = await aBoardMember('Mo', 'organizer')
  await joins(moderator, event.id)
  const bo = await aMember('Bo')
  valued(await rsvpAsMember(bo, event.id))
  await propose(unseen)
  await propose('Clock skew')
  accepted(await run(moderator.claim, event.id, { type: 'hide', what: 'topic', targetId: await propose('Rude') }))
  await db().outgoingMail.deleteMany()
  await db().event.update({ where: { id: event.id }, data: timesIn(hours / 24) })

  await sendDueInvitationsAndReminders()
  const text = await received(bo.email)
  expect(text).toContain('2 topics are on the board.')
  expect(text).not.toContain(unseen)
})

it('counts no topics while they are hidden until voting', async () => {
  const { event, received, propose } = await scene()
  const bo = await aMember('Bo')
  valued(await rsvpAsMember(bo, event.id))
  await propose('Clock skew')
  await db().board.updateMany({ data: { topicsHidden: true, version: { increment: 1 } } })
  await db().outgoingMail.deleteMany()

  await sendDueInvitationsAndReminders()
  const text = await received(bo.email)
  expect(text).toContain('What should we talk about?')
  expect(text).not.toContain('on the board.')
})

it('keeps a topic accepted while five others are ahead of it', async () => {
  const { event, olive } = await scene()
  const boardWith = (titles: string) => async () => ({
    topics: [...titles].map((title) => ({ title, isLeftOver: false, isInNotes: false })),
    countOnBoard: titles.length,
    lastTime: [],
  })

  for (const titles of ['A', 'BCDEFA']) {
    const topics = (await getTopicsToAccept(olive, event.id, boardWith(titles)))?.hashes
    valued(await announceEvent(olive, event.id, { action: 'save', topics }))
  }
  expect((await getTopicsToAccept(olive, event.id, boardWith('ABG')))?.newTitles).toEqual(['G'])
})
