import { expect, it } from 'vitest'
import { runBoardCommand } from '#domains/board/commands'
import { getEarlierTopics } from '#domains/board/queries-carry-over'
import { getPublicCalendar } from '#domains/events/calendar/feeds'
import { createEvent, editEvent } from '#domains/events/edit/commands'
import { getReadingForForm } from '#domains/events/edit/reading'
import { eventPatchBody } from '#domains/events/edit/schema'
import { announcementMail } from '#domains/events/invitations/mail'
import { getEvent } from '#domains/events/pages/queries'
import {
  getEventsThatRead,
  getNextEventToRead,
  getReading,
  getTitlesOfEventsThatRead,
} from '#domains/events/queries-reading'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { anyEventBody } from '#domains/events/schema'
import { withReadingsOfThisSite } from '#domains/import/community/readings'
import { addResource, mergeResource, removeResource } from '#domains/resources/commands-resources'
import { resourceBody } from '#domains/resources/library/schema'
import { mailTemplates } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, aCommand, accepted, aGuest, run, stranger } from '#tests/integration/support/board'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'

async function aBookClub(change: Parameters<typeof anEvent>[0] = {}) {
  const olga = await aMember('Olga', 'organizer')
  const aBook = async (title: string, otherNames = '') =>
    valued(await addResource(olga, resourceBody.parse({ title, kind: 'book', otherNames })))
  const book = await aBook('On clocks', 'The clock book')
  const event = await anEvent({ readingResourceId: book.id, readingPart: 'Chapter 7', ...change })
  const patch = (fields: object) => editEvent(olga, event.id, undefined, eventPatchBody.parse(fields))
  const saved = () => db().event.findUniqueOrThrow({ where: { id: event.id } })
  return { olga, aBook, book, event, patch, saved }
}

const startingIn = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })

it('finds the entry by its title, other name, address or id, and refuses to guess', async () => {
  const { olga, aBook, book, event, patch, saved } = await aBookClub()
  for (const reading of [
    'on CLOCKS',
    'the clock book',
    `https://example.org/resources/item/${book.slug}?page=2`,
    book.id,
  ]) {
    valued(await patch({ reading: null }))
    valued(await patch({ reading }))
    expect(await getReading(event.id)).toEqual({ kind: 'resource', slug: book.slug, title: 'On clocks', part: '' })
  }
  expect(await getReadingForForm(olga, await saved())).toMatchObject({ reading: 'On clocks' })

  await aBook('On clocks')
  for (const reading of ['On clocks', 'On', '/resources/item/%E0%A4%A', '/resources/item/%00', newId()])
    expect(await patch({ reading, title: 'Lost' })).toMatchObject({
      failure: { fields: { reading: [expect.any(String)] } },
    })
  expect((await saved()).title).toBe(event.title)
  expect(await getReadingForForm(olga, await saved())).toMatchObject({ reading: `/resources/item/${book.slug}` })
})

it('keeps what an edit leaves out, and no words without their entry', async () => {
  const { aBook, event, patch } = await aBookClub()
  valued(await patch({ capacity: 9 }))
  valued(await patch({ reading: 'On clocks' }))
  expect(await getEvent(visitor, event.slug)).toMatchObject({ reading: { title: 'On clocks', part: 'Chapter 7' } })

  valued(await patch({ reading: (await aBook('On tea')).id }))
  expect(await getReading(event.id)).toMatchObject({ title: 'On tea', part: '' })

  await aBook("Gaia's Garden")
  valued(await patch({ reading: 'gaia’s garden' }))
  expect(await getReading(event.id)).toMatchObject({ title: "Gaia's Garden" })

  valued(await patch({ reading: '', readingPart: 'Chapter 8' }))
  expect(await getReading(event.id)).toBeNull()
  expect((await patch({ readingPart: 'Chapter 8' })).ok).toBe(false)
})

it('emails no one, stops no message and changes no calendar entry', async () => {
  const { event, patch, saved } = await aBookClub()
  valued(await patch({}))
  valued(await rsvpAsMember(await aMember('Ana'), event.id, {}))
  await db().event.update({ where: { id: event.id }, data: { updatedAt: fromNow(-day) } })
  const before = await getPublicCalendar()

  expect(valued(await patch({ readingPart: 'Chapter 8' }))).toEqual({ mailed: 0, stopped: [] })
  expect(await saved()).toMatchObject({ readingPart: 'Chapter 8' })
  expect(await getPublicCalendar()).toBe(before)
})

it.each([
  ['week', 6.9 * day],
  ['day', 23 * hour],
  ['hour', hour / 2],
] as const)('is in the invitation, and in the reminder of the %s', async (reminder, ahead) => {
  const { event, book } = await aBookClub(startingIn(ahead))
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, event.id, {}))
  const { id: rsvpId } = await db().rsvp.findFirstOrThrow()

  const mails = [
    await announcementMail(event, null, []),
    await mailTemplates['event-reminder']({ rsvpId, reminder }, ana.email, new Date()),
  ]
  for (const mail of mails)
    expect(mail?.text).toMatch(new RegExp(`Read before: On clocks: Chapter 7\\W+http\\S+/${book.slug}`))
})

it('gives a copy the entry only if there were words, and empties those', async () => {
  const { olga, event, patch } = await aBookClub()
  const typed = { title: 'Tea', date: '2020-01-01', timeZone: 'UTC', mode: 'online' }
  const readingOfCopy = async (change = {}) =>
    getReading(valued(await createEvent(olga, anyEventBody.parse({ ...typed, ...change }), event.id)).id)

  expect(await readingOfCopy()).toMatchObject({ title: 'On clocks', part: '' })
  expect(await readingOfCopy({ reading: '' })).toBeNull()
  valued(await patch({ readingPart: '' }))
  expect(await readingOfCopy()).toBeNull()
})

it('lists published events in order, and offers only organizers the next one', async () => {
  const { olga, book, event } = await aBookClub(startingIn(day))
  const reads = { readingResourceId: book.id, readingPart: 'Chapter 6' }
  const past = await anEvent({ ...reads, ...startingIn(-day) })
  await db().notes.create({ data: { eventId: past.id, markdown: 'Draft', tree: {}, sharedAt: new Date() } })
  for (const status of ['draft', 'cancelled'] as const) await anEvent({ ...reads, status })

  expect(await getEventsThatRead(book.id)).toMatchObject([
    { id: past.id, isOver: true, hasNotes: false },
    { id: event.id, isOver: false, part: 'Chapter 7' },
  ])
  expect(await getNextEventToRead(olga, newId())).toMatchObject({
    id: event.id,
    readsThis: false,
    reading: { part: 'Chapter 7' },
  })
  expect(await getNextEventToRead(await aMember('Ana'), book.id)).toBeNull()
})

it('follows a merged resource, and goes with a deleted one', async () => {
  const { olga, aBook, book, event, saved } = await aBookClub()
  const other = await aBook('On clocks, second edition')
  valued(await mergeResource(olga, book.id, other.id))
  expect(await getReading(event.id)).toMatchObject({ slug: other.slug, part: 'Chapter 7' })
  expect(await getTitlesOfEventsThatRead(olga, other.id)).toEqual([event.title])

  valued(await removeResource(olga, other.id))
  expect(await saved()).toMatchObject({ readingResourceId: null, readingPart: '' })
})

it('hides an unpublished page, which saving the form keeps', async () => {
  const { olga, event, patch, saved } = await aBookClub()
  const text = {
    kind: 'article',
    description: '',
    day: '2024-01-01',
    markdown: '',
    tree: {},
    words: 0,
    sources: [],
    ideas: [],
  }
  const { id } = await db().entry.create({ data: { ...text, id: newId(), slug: 'drift', title: 'Drift' } })
  valued(await patch({ reading: '/resources/drift' }))
  valued(await patch(await getReadingForForm(olga, await saved())))
  expect([await getReading(event.id), await getEventsThatRead(id)]).toEqual([null, []])

  await db().entry.update({ where: { id }, data: { status: 'published' } })
  expect(await getReading(event.id)).toMatchObject({ kind: 'page', title: 'Drift' })
})

it('makes one topic however many people press, and offers it again once that is withdrawn', async () => {
  const { aBook } = await aBookClub()
  const [boardId, book] = [await aBoard(), await aBook('Clocks '.repeat(25).trim())]
  await db().event.update({ where: { id: boardId }, data: { readingResourceId: book.id, readingPart: 'Chapter 7' } })
  const [ana, bo] = [await aGuest(boardId, 'Ana'), await aGuest(boardId)]
  const offered = async () => {
    const { id, title = '' } = accepted(await getEarlierTopics(stranger, boardId)).reading ?? {}
    return aCommand({ type: 'propose', title }, id)
  }
  const titles = async () => (await db().topic.findMany({ where: { status: 'open' } })).map(({ title }) => title)

  const first = await offered()
  for (const guest of [ana, ana]) accepted(await runBoardCommand(guest, boardId, first))
  expect(codeOf(await runBoardCommand(bo, boardId, await offered()))).toBe('id-reused')
  expect(await titles()).toEqual([expect.stringMatching(/^Clocks .*: Chapter 7$/)])

  accepted(await run(ana, boardId, { type: 'withdraw-topic', topicId: first.id }))
  accepted(await runBoardCommand(bo, boardId, await offered()))
  expect(await titles()).toHaveLength(1)
})

it('is imported as the resource that the site already has, or else left out', async () => {
  const { book } = await aBookClub()
  const resources = ['On clocks', 'On tea'].map((title) => ({
    id: newId(),
    title,
    kind: 'book',
    url: null,
    author: null,
  }))
  const events = resources.map(({ id }) => ({ readingResourceId: id, readingEntryId: null, readingPart: 'Chapter 7' }))

  expect(await withReadingsOfThisSite(db(), events as never, { resources, pages: [] } as never)).toMatchObject([
    { readingResourceId: book.id, readingPart: 'Chapter 7' },
    { readingResourceId: null, readingPart: '' },
  ])
})
