import { expect, it } from 'vitest'
import { guestSetCookieHeaderOf } from '#domains/board/context/guest-cookie'
import { getPendingNotesEmails } from '#domains/events/notes-recipients/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { highlightBlocks, outcomeBlocks } from '#domains/notes/emails/mail-blocks'
import {
  getEventRatings,
  getFeedbackComments,
  getFeedbackPageData,
  submitFeedback,
} from '#domains/notes/feedback/feedback'
import { optOutOfEmails } from '#domains/people/subscriptions/store'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { renderMarkdown } from '#lib/markdown/render'
import { deliver, jobs, mailbox, queued, tokenIn } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'

const thanked = async () => (await queued()).filter((mail) => mail.startsWith('event-thanks'))
const markdown = '## Clocks\n\n- They **drift**.'

async function publish(olga: Awaited<ReturnType<typeof aMember>>, event: Event, text = markdown): Promise<void> {
  const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: event.id } })
  valued(await publishAndSendNow(olga, event.id, { markdown: text, revision }))
}

/** A past event with notes, an organizer, and these guests. */
async function aPastEvent(names: string[], over = 2 * day) {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ title: 'Clocks' })
  for (const name of names) valued(await rsvpAsMember(await aMember(name), event.id))
  await db().outgoingMail.deleteMany()
  const times = { startsAt: fromNow(-over - hour), endsAt: fromNow(-over) }
  const past = await db().event.update({ where: { id: event.id }, data: times })
  valued(await startNotes(olga, event.id))
  return { olga, event: past }
}

async function signedIn(name: string) {
  const person = await db().person.findUniqueOrThrow({ where: { email: `${name}@example.org` } })
  return { ...person, kind: 'member', sessionId: person.id } as const
}

it('thanks each guest once when the notes are published', async () => {
  const { olga, event } = await aPastEvent(['Ana', 'Bo'])
  await emailNotesToGuests(event.id)
  expect(await thanked()).toEqual([])
  await publish(olga, event)
  expect(await jobs()).toContain('thank-guests')
  await Promise.all([emailNotesToGuests(event.id), emailNotesToGuests(event.id)])
  await deliver()
  valued(await unpublishNotes(olga, event.id, null))
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  expect(await thanked()).toEqual(['event-thanks ana@example.org', 'event-thanks bo@example.org'])
  const [mail] = await mailbox('ana@example.org')
  expect(mail?.subject).toBe('Thanks for coming: Clocks')
})

/** The text of a subscriber's thank-you for these notes, with a next event ahead. */
async function thankYouFor(text: string, recordingUrl: string | null = null, takenBack: string[] = []) {
  const { olga, event } = await aPastEvent(['Ana'])
  await aSubscriber('ana')
  await anEvent()
  await publish(olga, event, text)
  await db().notes.updateMany({ data: { recordingUrl, takenBack } })

  await emailNotesToGuests(event.id)
  await deliver()
  return { slug: event.slug, text: (await mailbox('ana@example.org'))[0]?.text ?? '' }
}

it('has each takeaway once, then the button, then links to the notes, the recording and the rating', async () => {
  const recording = 'https://video.example.org/4'
  const { slug, text } = await thankYouFor(`${markdown}\n\n### Takeaways\n\n- Use a counter`, recording)

  const parts = ['Use a counter', 'Save my seat', `/notes/${slug}`, recording, 'Rate the event']
  expect(text.match(new RegExp(parts.join('|'), 'g'))).toEqual(parts)
  expect(text).not.toContain('drift')
})

it('lists the decisions and open actions, and puts each question before its answer', async () => {
  const { text } = await thankYouFor(
    '## Sagas?\n\n- Takeaway: Not yet\n- Decision: One database\n- [ ] Write up (Ana)\n- [x] Booked\n- [ ] ~~Dropped~~\n\n## Next steps\n\n- Find a room',
  )

  expect(text.replace(/[\u2068\u2069]/g, '')).toContain(
    'Takeaways:\n- Sagas?\nNot yet\n\nDecided:\n- Sagas?\nOne database\n\nOpen actions:\n- Sagas?\nWrite up (Ana)\n- Find a room\n\n',
  )
})

it('leaves out a sentence that its author took back, although the notes quote it', async () => {
  const { text } = await thankYouFor('## Sagas?\n\n- Takeaway: We regret ours\n- Takeaway: Not yet', null, [
    'We regret ours',
  ])

  expect(text).toContain('Not yet')
  expect(text).not.toContain('regret')
})

it('leaves out the titles and sentences that a moderator has hidden', () => {
  const { tree } = valued(
    renderMarkdown('## Rude title\n\n- Takeaway: Fine\n- Takeaway: Rude words\n- Decision: Rude words\n- [ ] Write up'),
  )
  const hidden = ['Rude title', 'Rude words']

  expect([...highlightBlocks(tree, hidden), ...outcomeBlocks(tree, hidden)]).toEqual([
    { heading: 'Takeaways', notes: ['Fine'] },
    { heading: 'Open actions', notes: ['Write up'] },
  ])
})

it('names the first three topics if the notes have no takeaways', async () => {
  const { text } = await thankYouFor(
    ['Raft', 'Paxos', 'Zab', 'Gossip'].map((title) => `## ${title}\n\n- Hard`).join('\n\n'),
  )

  expect(text).toMatch(/What we talked about.*Raft.*Paxos.*Zab.*Read the notes/s)
  expect(text).not.toMatch(/Gossip|Hard|Takeaways|recording/)
})

it('only links to notes that have neither takeaways nor topics', async () => {
  const { slug, text } = await thankYouFor('We had tea.')

  expect(text).toContain(`/notes/${slug}`)
  expect(text).not.toMatch(/talked about|Takeaways/)
})

it('thanks only those for coming who were counted, if anyone was', async () => {
  const { olga, event } = await aPastEvent(['Ana', 'Bo'])
  await db().rsvp.updateMany({ where: { person: { name: 'Ana' } }, data: { cameAt: event.startsAt } })
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()
  expect((await mailbox('ana@example.org'))[0]?.subject).toBe('Thanks for coming: Clocks')
  const [bos] = await mailbox('bo@example.org')
  expect(bos?.subject).toBe('Notes: Clocks')
  expect(bos?.text).not.toContain('Thank you for coming')
})

it('asks for a rating only of those who gave none on the board', async () => {
  const { olga, event } = await aPastEvent(['Ana', 'Bo', 'Cy'])
  const onBoard = { boardId: event.id, joinedAt: event.startsAt, attended: true }
  const guestId = newId()
  await createBoardIfMissing(db(), event.id, true)
  await db().participant.createMany({
    data: [
      { ...onBoard, id: newId(), name: 'Ana', personId: (await signedIn('ana')).id, rating: 4 },
      { ...onBoard, id: guestId, name: 'Bo', rating: 5 },
      { ...onBoard, id: newId(), name: 'Cy', personId: (await signedIn('cy')).id },
    ],
  })
  await db().rsvp.updateMany({ where: { person: { name: 'Bo' } }, data: { participantId: guestId } })

  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()

  const requestsTo = async (name: string) =>
    (await mailbox(`${name}@example.org`))[0]?.text.match(/Rate the event|Add a comment/g)
  expect(await requestsTo('ana')).toEqual(['Add a comment'])
  expect(await requestsTo('bo')).toEqual(['Add a comment'])
  expect(await requestsTo('cy')).toEqual(['Rate the event'])

  // Its page shows the field for a comment only after a rating.
  const [, token = ''] = /feedback\/([^\s#]+)#comment/.exec((await mailbox('bo@example.org'))[0]?.text ?? '') ?? []
  expect(await getFeedbackPageData(visitor, token)).toMatchObject({ hasRating: true })
})

it('thanks people who came without a seat', async () => {
  const { olga, event } = await aPastEvent(['Ana', 'Bo', 'Cy'])
  const waited = (names: string[], data: object) =>
    db().rsvp.updateMany({ where: { person: { name: { in: names } } }, data: { status: 'waitlisted', ...data } })
  await waited(['Bo'], { cameAt: event.startsAt })
  await waited(['Cy'], {})
  expect(await getPendingNotesEmails(olga, event.id)).toEqual({
    guests: 2,
    others: 0,
    added: 0,
    offer: null,
    isQueued: false,
    waitsUntil: null,
  })
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()
  expect(await thanked()).toEqual(['event-thanks ana@example.org', 'event-thanks bo@example.org'])
  const [mail] = await mailbox('bo@example.org')
  expect(mail?.subject).toBe('Thanks for coming: Clocks')
  expect(mail?.text).toContain('because you came to this event')
  const link = tokenIn(mail, 'feedback')
  valued(await submitFeedback(link, { action: 'rate', value: 5 }))
  valued(await submitFeedback(link, { action: 'subscribe' }))
  expect(await getFeedbackPageData(visitor, link)).toMatchObject({ hasRating: true, subscribed: true })
  expect(await getFeedbackPageData(await signedIn('bo'), link)).toMatchObject({ rating: 5 })
})

it('waits for the next publication if the notes are unpublished before it goes out', async () => {
  const { olga, event } = await aPastEvent(['Ana'])
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  valued(await unpublishNotes(olga, event.id, null))
  await deliver()
  expect(await mailbox('ana@example.org')).toEqual([])
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()
  expect(await mailbox('ana@example.org')).toHaveLength(1)
})

it('leaves out events from long ago, and those for which it is switched off', async () => {
  const { olga, event } = await aPastEvent(['Ana'], 40 * day)
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  expect(await thanked()).toEqual([])
  await db().event.update({
    where: { id: event.id },
    data: { endsAt: fromNow(-day), mutedReminders: ['thanks'] },
  })
  await emailNotesToGuests(event.id)
  expect(await thanked()).toEqual([])
})

it('takes a rating and a subscription from the buttons behind its link', async () => {
  const { olga, event } = await aPastEvent(['Ana', 'Bo', 'Cy'])
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()
  const tokenOf = async (name: string) => tokenIn((await mailbox(`${name}@example.org`))[0], 'feedback')
  const ana = await tokenOf('ana')
  expect(await getFeedbackPageData(visitor, ana)).toMatchObject({
    title: 'Clocks',
    hasRating: false,
    subscribed: false,
  })
  expect(await getEventRatings(event.id)).toBeNull()
  for (const value of [2, 4]) valued(await submitFeedback(ana, { action: 'rate', value }))
  valued(await submitFeedback(ana, { action: 'subscribe' }))
  valued(await submitFeedback(ana, { action: 'subscribe' }))
  expect(await getFeedbackPageData(visitor, ana)).toMatchObject({ hasRating: true, subscribed: true })
  expect(await getFeedbackPageData(await signedIn('ana'), ana)).toMatchObject({ rating: 4 })
  expect(await getEventRatings(event.id)).toEqual({ count: 1, values: null })
  for (const name of ['bo', 'cy']) valued(await submitFeedback(await tokenOf(name), { action: 'rate', value: 5 }))
  expect(await getEventRatings(event.id)).toEqual({ count: 3, values: [0, 0, 0, 1, 2] })
  const forged = ana.replace(/^[^.]+/, newId())
  expect(codeOf(await submitFeedback(forged, { action: 'rate', value: 1 }))).toBe('bad-link')
  expect(await getFeedbackPageData(visitor, forged)).toBeNull()
})

it('shows a rating and a comment only to their signed-in author, and keeps one when the other is saved', async () => {
  const { olga, event } = await aPastEvent(['Ana'])
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()
  const link = tokenIn((await mailbox('ana@example.org'))[0], 'feedback')
  valued(await submitFeedback(link, { action: 'comment', comment: 'More cake.' }))
  valued(await submitFeedback(link, { action: 'rate', value: 1 }))
  valued(await submitFeedback(link, { action: 'comment', comment: '', ifBlank: 'keep' }))

  const hidden = { rating: null, comment: null, hasRating: true, hasComment: true }
  for (const reader of [visitor, olga]) expect(await getFeedbackPageData(reader, link)).toMatchObject(hidden)
  const ana = { ...olga, ...(await db().person.findUniqueOrThrow({ where: { email: 'ana@example.org' } })) }
  expect(await getFeedbackPageData(ana, link)).toMatchObject({ rating: 1, comment: 'More cake.' })

  valued(await submitFeedback(link, { action: 'comment', comment: '' }))
  expect(await getFeedbackPageData(ana, link)).toMatchObject({ rating: 1, hasComment: false })
})

it('names the next published date, with a button that saves a seat for subscribers who have none', async () => {
  const { olga, event } = await aPastEvent(['Ana', 'Bo', 'Cy'])
  await aSubscriber('bo')
  await optOutOfEmails(db(), 'cy@example.org', new Date())
  for (const status of ['draft', 'cancelled'] as const) await anEvent({ status })
  const next = await anEvent({ startsAt: new Date('2099-07-10T01:00Z'), endsAt: new Date('2099-07-10T02:00Z') })
  const { id: personId } = await db().person.findUniqueOrThrow({ where: { email: 'ana@example.org' } })
  await db().rsvp.create({ data: { id: newId(), eventId: next.id, personId, status: 'going', queuedAt: new Date() } })
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()
  expect((await mailbox('ana@example.org'))[0]?.text).toMatch(
    new RegExp(`Next up: Coffee Chat, on Thursday, July 9.*See the next event:\n.*/invitation/${next.id}`),
  )
  const link = await getFeedbackPageData(visitor, tokenIn((await mailbox('ana@example.org'))[0], 'feedback'))
  expect(link?.next).toEqual({
    title: next.title,
    isSameSeries: false,
    slug: next.slug,
    when: expect.stringContaining('Thursday, July 9'),
  })
  const [, token = ''] =
    /Save my seat:\n.*\/invitation\/(.+)/.exec((await mailbox('bo@example.org'))[0]?.text ?? '') ?? []
  expect(valued(await acceptInvitation(token, {}))).toEqual({ created: true })
  expect([
    await db().rsvp.count({ where: { eventId: next.id } }),
    await db().subscription.count({ where: { endedAt: null } }),
  ]).toEqual([2, 1])
  expect((await mailbox('cy@example.org'))[0]?.text).not.toContain('/invitation/')
})

it('shows a comment to organizers only, until the guest takes it back', async () => {
  const { olga, event } = await aPastEvent(['Ana', 'Bo'])
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()
  const link = tokenIn((await mailbox('ana@example.org'))[0], 'feedback')
  valued(await submitFeedback(link, { action: 'comment', comment: 'Too loud.' }))
  expect(await getFeedbackComments(olga, event.id)).toEqual(['Too loud.'])
  expect(await getFeedbackComments(await aMember('Mia'), event.id)).toEqual([])
  valued(await submitFeedback(link, { action: 'comment', comment: '' }))
  expect(await getFeedbackComments(olga, event.id)).toEqual([])
})

it('counts a guest’s rating once, and keeps that of a colleague whose browser opens their link', async () => {
  const { olga, event } = await aPastEvent(['Ana'])
  const { personId } = await db().rsvp.findFirstOrThrow()
  const colleague = newId()
  const rated = { boardId: event.id, attended: true, rating: 5, joinedAt: new Date() }
  await db().board.create({ data: { id: event.id, votesEach: 3, votesHidden: true, earlyVoting: false } })
  await db().participant.createMany({
    data: [
      { ...rated, id: newId(), personId, name: 'Ana' },
      { ...rated, id: colleague, name: 'Bo' },
    ],
  })
  await publish(olga, event)
  await emailNotesToGuests(event.id)
  await deliver()

  const link = tokenIn((await mailbox('ana@example.org'))[0], 'feedback')
  expect(await getFeedbackPageData(visitor, link)).toMatchObject({ hasRating: true, rating: null })
  valued(
    await submitFeedback(link, { action: 'rate', value: 2 }, guestSetCookieHeaderOf(event.id, colleague).split(';')[0]),
  )
  expect(await getEventRatings(event.id)).toMatchObject({ count: 2 })
})
