import { expect, it } from 'vitest'
import { getTopicsAndGuests } from '#domains/board/queries-topics-and-guests'
import { announceEvent } from '#domains/events/invitations/commands'
import { getAnnouncement } from '#domains/events/invitations/queries'
import { findPreviousEvent } from '#domains/events/messages/store'
import { createSeries } from '#domains/events/series/commands'
import { publishNotes, saveNotes, startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { getCarryOversAndLastHighlights } from '#domains/notes/highlights/queries-from-earlier-events'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { getLatestMeetings } from '#domains/notes/queries-list'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { statementsOf } from '#tests/integration/support/statements'
import { aMember, anEvent, aPerson, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const held = (date: string, change: object = {}) =>
  anEvent({ startsAt: new Date(`${date}T18:00:00Z`), endsAt: new Date(`${date}T19:00:00Z`), ...change })

async function write(organizer: Actor, eventId: string, takeaways: string[]): Promise<void> {
  valued(await startNotes(organizer, eventId))
  const markdown = `## Clocks\n\n### Takeaways\n\n${takeaways.map((line) => `- ${line}\n`).join('')}\n## Queues\n\nLong.`
  valued(await saveNotes(organizer, eventId, { markdown, revision: 0 }))
}

async function publish(organizer: Actor, eventId: string): Promise<void> {
  const { markdown, revision } = await db().notes.findUniqueOrThrow({ where: { eventId } })
  valued(await publishNotes(organizer, eventId, { markdown, revision }))
}

it('offers the topics that an earlier board left over, but none that are hidden, dropped or of a draft', async () => {
  const { eventId } = await aClosedMeeting()
  const next = await held('2026-02-01')
  const waiting = async () => (await getCarryOversAndLastHighlights(next.id)).waiting
  expect(await waiting()).toEqual([{ id: expect.any(String), title: 'Left over' }])
  for (const column of ['hidden', 'dropped']) {
    await db().topic.updateMany({ data: { [column]: true } })
    expect(await waiting(), column).toEqual([])
    await db().topic.updateMany({ data: { [column]: false } })
  }
  await db().event.update({ where: { id: eventId }, data: { status: 'draft' } })
  expect(await waiting()).toEqual([])
})

it('shows takeaways, photo and topics only while the notes are published, also to organizers', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [last, next] = [await held('2024-01-01'), await anEvent()]
  await write(olga, last.id, ['Add **jitter**.', 'Two', 'Three', 'Four'])
  const photo = { url: `/pictures/${newId()}`, alt: 'Us', width: 4, height: 3 }
  await db().notes.updateMany({ data: { photos: [photo] } })
  const shown = async () => [
    (await getCarryOversAndLastHighlights(next.id)).lastTime,
    (await getLatestMeetings()).find(({ details, topics }) => details || topics.length > 0) ?? null,
  ]
  expect(await shown()).toEqual([null, null])
  await publish(olga, last.id)
  const highlights = {
    slug: last.slug,
    takeaways: ['Add jitter.', 'Two', 'Three'].map((text) => ({ text, topic: 'Clocks' })),
  }
  expect(await shown()).toMatchObject([
    highlights,
    { details: { photo }, topics: [{ title: 'Clocks' }, { title: 'Queues' }] },
  ])
  expect(await statementsOf(() => getCarryOversAndLastHighlights(next.id))).toBe(2)
  await db().event.update({ where: { id: last.id }, data: { status: 'draft' } })
  expect(await shown()).toEqual([null, null])
  await db().event.update({ where: { id: last.id }, data: { status: 'published' } })
  valued(await unpublishNotes(olga, last.id, null))
  expect(await shown()).toEqual([null, null])
})

it('shows a corrected takeaway at once', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [last, next] = [await held('2024-01-01'), await anEvent()]
  const shown = async () => (await getCarryOversAndLastHighlights(next.id)).lastTime?.takeaways
  await write(olga, last.id, ['Zoë says "add jitter" 🎲'])
  await publish(olga, last.id)
  expect(await shown()).toEqual([{ text: 'Zoë says "add jitter" 🎲', topic: 'Clocks' }])

  const { markdown, revision } = await db().notes.findUniqueOrThrow({ where: { eventId: last.id } })
  valued(await publishNotes(olga, last.id, { markdown: markdown.replace('Zoë', 'One'), revision }))

  expect(await shown()).toEqual([{ text: 'One says "add jitter" 🎲', topic: 'Clocks' }])
})

it('takes as last time the latest event that was held, and prefers the same series', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [january, february] = [await held('2024-01-01'), await held('2024-02-01')]
  for (const { id } of [january, february]) {
    await write(olga, id, ['Tea'])
    await publish(olga, id)
  }
  await held('2024-03-01', { status: 'cancelled' })
  await anEvent()
  const later = await held('2099-01-01')
  const lastTime = async () => (await getCarryOversAndLastHighlights(later.id)).lastTime?.slug
  expect(await lastTime()).toBe(february.slug)
  await held('2024-04-01')
  expect(await lastTime(), 'a social is skipped').toBe(february.slug)
  await aClosedMeeting()
  expect(await lastTime(), 'the last discussion has no notes').toBeUndefined()
  const { id: seriesId } = valued(await createSeries(olga, seriesInput({ from: '2099-06-01' })))
  await db().event.updateMany({ where: { id: { in: [january.id, later.id] } }, data: { seriesId } })
  expect(await lastTime()).toBe(january.slug)
})

it('puts topics that were left over, and a published takeaway, in the invitation', async () => {
  const ago = (days: number) => ({ startsAt: fromNow(-days * day), endsAt: fromNow(-days * day + hour) })
  const last = await db().event.update({ where: { id: (await aClosedMeeting()).eventId }, data: ago(7) })
  const olive = await aMember('Olive', 'organizer')
  const next = await anEvent()
  await write(olive, last.id, ['Add **jitter**.'])
  expect(await readTopicTeaser(next)).toEqual({
    topics: [{ title: 'Left over', isLeftOver: true, isInNotes: false }],
    countOnBoard: 0,
    lastTime: [],
  })
  await publish(olive, last.id)
  const { topics } = valued(await getAnnouncement(olive, next.id, readTopicTeaser))
  valued(await announceEvent(olive, next.id, { action: 'try', topics }))
  await deliver()
  const [mail] = await mailbox(olive.email)
  expect(mail?.text).toContain('- Left over\n\nFrom last time, on “Clocks”: “Add jitter.” Read the notes:')
})

it('keeps left-over topics and the notes in the invitation after a social, whose guests still came last time', async () => {
  const ago = (days: number) => ({ startsAt: fromNow(-days * day), endsAt: fromNow(-days * day + hour) })
  const last = await db().event.update({ where: { id: (await aClosedMeeting()).eventId }, data: ago(7) })
  const olive = await aMember('Olive', 'organizer')
  await write(olive, last.id, ['Add jitter.'])
  await publish(olive, last.id)
  const next = await anEvent()
  const before = await readTopicTeaser(next)

  await anEvent({ ...ago(2), title: 'Picnic' })

  expect(before).toMatchObject({ topics: [{ title: 'Left over' }], lastTime: [{}] })
  expect(await readTopicTeaser(next)).toEqual(before)
  expect((await getCarryOversAndLastHighlights(next.id)).waiting).toMatchObject([{ title: 'Left over' }])
  expect(await findPreviousEvent(next.id)).toMatchObject({ title: 'Picnic' })
})

it('names only guests who agreed, gives topics no author, and shows no avatars under the Chatham House Rule', async () => {
  const { eventId } = await aClosedMeeting()
  const event = await anEvent()
  const guests = { Ana: { named: true }, Bo: { named: false }, Cy: { named: true, nameHidden: true } }
  for (const [name, { named, ...person }] of Object.entries(guests)) {
    const { id: personId } = await aPerson(name, person)
    await db().rsvp.create({
      data: { id: newId(), eventId: event.id, personId, status: 'going', named, queuedAt: new Date() },
    })
  }
  expect(await getTopicsAndGuests(visitor, event.id)).toMatchObject({ names: ['Ana'], showsAvatars: true })
  await db().event.update({ where: { id: event.id }, data: { chathamHouse: true } })
  expect((await getTopicsAndGuests(visitor, event.id)).showsAvatars).toBe(false)
  const { board } = await getTopicsAndGuests(await aMember('Olive', 'organizer'), eventId)
  expect(board?.topics.map((topic) => Object.keys(topic).join())).toEqual([
    'id,title,position,votes,mine',
    'id,title,position,votes,mine',
  ])
})
