import { expect, it } from 'vitest'
import { getEventsPage } from '#domains/events/lists/queries'
import { getLibrary } from '#domains/resources/queries-library'
import { filterListBySearch } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMeeting } from '#tests/integration/support/closed-meeting'

async function addLibrary(): Promise<void> {
  const add = (title: string, kind: string) => {
    const id = newId()
    return db().resource.create({ data: { id, slug: id, title, kind, line: '' } })
  }
  await add('Raft in pictures', 'book')
  await add('Raft explained', 'talk')
  await add('Paxos explained', 'talk')
  const page = { kind: 'article', title: 'Raft for us', description: '', day: '2026-01-01', markdown: '', words: 0 }
  await db().entry.create({ data: { ...page, id: newId(), slug: 'raft', tree: {}, sources: [], ideas: [] } })
}

it('filters the library by a search, and counts what is left of each kind', async () => {
  await addLibrary()
  const filter = await filterListBySearch(visitor, 'raft', ['resource', 'page'])
  expect(filter).toMatchObject({ similar: false, problem: null })
  const library = await getLibrary(visitor, { kind: 'talk' }, filter?.ids)
  expect(library).toMatchObject({
    found: 1,
    kinds: [
      { kind: 'book', count: 1 },
      { kind: 'talk', count: 1 },
    ],
    items: [{ title: 'Raft explained' }],
  })
})

it('leaves out other kinds and drafts, corrects typos, and says what is wrong with a search', async () => {
  const { organizer, eventId } = await aMeeting()
  await db().event.update({ where: { id: eventId }, data: { title: 'Explained over coffee' } })
  await addLibrary()
  const size = async (actor: typeof visitor | typeof organizer, typed: string) =>
    (await filterListBySearch(actor, typed, ['resource', 'page']))?.ids.size
  expect([await size(visitor, 'raft'), await size(organizer, 'raft')]).toEqual([2, 3])
  expect(await size(visitor, 'explained')).toBe(2)
  expect(await filterListBySearch(visitor, 'explianed', ['resource', 'page'])).toMatchObject({ similar: true })
  expect(await size(visitor, 'explianed')).toBe(2)
  expect(await filterListBySearch(visitor, ' ', ['resource'])).toBeNull()
  expect((await filterListBySearch(visitor, 'before:yesterday', ['resource']))?.problem).toContain(
    'Write the date like this',
  )
})

it('filters the events of organizers, with drafts, and counts only what is left', async () => {
  const [{ organizer, eventId }, other] = [await aMeeting(), await aMeeting()]
  await db().event.update({ where: { id: eventId }, data: { title: 'Tea and consensus', status: 'draft' } })
  const find = async (typed: string) => {
    const filter = await filterListBySearch(organizer, typed, ['event'])
    const sides = ['upcoming', 'past'] as const
    const pages = await Promise.all(sides.map((side) => getEventsPage(organizer, side, 1, filter?.ids)))
    return pages.flatMap(({ events, total }) => {
      expect(total).toBe(events.length)
      return events.map(({ id }) => id)
    })
  }
  expect(await find('consen')).toEqual([eventId])
  expect((await find('')).toSorted()).toEqual([eventId, other.eventId].toSorted())
  expect(await find('xylophone')).toEqual([])
})
