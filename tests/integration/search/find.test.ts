import { expect, it } from 'vitest'
import { searchSite } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aGuest, aTopic, codeOf, run } from '#tests/integration/support/board'
import { aMeeting, aRecentMeeting } from '#tests/integration/support/closed-meeting'
import { anEvent } from '#tests/support/community/factories'

const find = async (typed: string, page = 1) => accepted(await searchSite(visitor, typed, page))
const titles = async (typed: string) => (await find(typed)).results.map(({ title }) => title)

type Change = Partial<{ kind: string; line: string; author: string; year: number; tags: string[]; url: string }>

async function aResource(title: string, change: Change = {}): Promise<void> {
  const id = newId()
  await db().resource.create({ data: { id, slug: id, title, kind: 'book', line: '', ...change } })
}

it('finds words in any order, half typed, accented, in both spellings, and after a typo', async () => {
  await aResource('Raft visualization')
  await aResource('Le Café où l’on pense')
  await aResource('Caching in C++')
  for (const typed of [
    'raft',
    'visu',
    'visualization of raft',
    'that Raft visualisation',
    'RAFT Visualizing',
    'raft visualzation',
  ])
    expect(await titles(typed), typed).toEqual(['Raft visualization'])
  expect(await titles('cafe ou')).toEqual(['Le Café où l’on pense'])
  expect(await titles('c++')).toEqual(['Caching in C++'])
  expect(await titles('cahcing'), 'swapped letters').toEqual(['Caching in C++'])
  expect(await find('raft')).toMatchObject({ similar: false, more: false })
  expect(await find('raft visualzation')).toMatchObject({ similar: true })
})

it('sorts by where the words are: title, author and tags, text', async () => {
  await aResource('Third', { line: 'All about consensus.' })
  await aResource('Second', { tags: ['consensus'] })
  await aResource('First: Consensus')
  expect(await titles('consensus')).toEqual(['First: Consensus', 'Second', 'Third'])
})

it('understands phrases, exclusions, kinds, tags and dates', async () => {
  await aResource('At least once', { kind: 'paper', year: 2020, tags: ['Message queues'] })
  await aResource('Once at the least', { kind: 'talk', year: 2024 })
  const both = ['At least once', 'Once at the least']
  expect((await titles('least once')).toSorted()).toEqual(both)
  expect(await titles('"at least once"')).toEqual(['At least once'])
  expect(await titles('“at least once”')).toEqual(['At least once'])
  expect(await titles('least -once')).toEqual([])
  expect(await titles('least -kind:talk')).toEqual(['At least once'])
  expect(await titles('kind:paper')).toEqual(['At least once'])
  expect(await titles('least kind:papers')).toEqual(['At least once'])
  expect(await titles('tag:"message queues"')).toEqual(['At least once'])
  expect(await titles('tag:message-queues least')).toEqual(['At least once'])
  expect(await titles('least before:2024')).toEqual(['At least once'])
  expect(await titles('least after:2020')).toEqual(['Once at the least'])
  expect(await titles('after:2019 before:2021-06')).toEqual(['At least once'])
  expect(await titles('once at leasst kind:talk')).toEqual(['Once at the least'])
})

it('marks matches as text, around the first one', async () => {
  const line = `${'Long ago. '.repeat(20)}Then <b>Paxos</b> came & queries grew. ${'Much later. '.repeat(30)}`
  await aResource('History', { line })
  const [found] = (await find('paxos query')).results
  const text = found?.excerpt.map((part) => part.text).join('')
  expect(text).toMatch(/^… .*Then <b>Paxos<\/b> came & queries grew\. .* …$/)
  expect(found?.excerpt.filter(({ match }) => match).map((part) => part.text)).toEqual(['Paxos', 'queries'])
  expect(found?.excerpt[0]?.text).toBe(`… ${'Long ago. '.repeat(5)}Then <b>`)
})

it('updates the index in the transaction of a change, and rolls back with it', async () => {
  const { eventId, olga } = await aMeeting()
  const topicId = await aTopic(olga.claim, eventId, 'Gossip')
  accepted(await run(olga.claim, eventId, { type: 'edit-topic', topicId, title: 'Rumors', details: '' }))
  expect([await titles('gossip'), await titles('rumors')]).toEqual([[], ['Rumors']])
  const undone = transaction(async (tx) => {
    await tx.event.update({ where: { id: eventId }, data: { title: 'Zanzibar' } })
    throw new Error('undone')
  })
  await expect(undone).rejects.toThrow('undone')
  expect(await titles('zanzibar')).toEqual([])
  await db().event.delete({ where: { id: eventId } })
  expect(await db().searchItem.count()).toBe(0)
})

it('links a topic to its place on the board', async () => {
  const { eventId, slug } = await aRecentMeeting()
  const topicId = await aTopic(await aGuest(eventId), eventId, 'Gossip')
  expect((await find('gossip')).results).toEqual([
    {
      ...{ kind: 'topic', id: topicId, title: 'Gossip', href: `/events/${slug}/board#topic-${topicId}`, label: null },
      ...{ event: 'Coffee Chat', date: '2099-07-09', mentioned: [], draft: false, excerpt: [], missing: [] },
    },
  ])
})

it('returns pages of twenty', async () => {
  for (let at = 0; at < 23; at++) await aResource(`Raft ${at}`)
  const [first, second, third] = [await find('raft'), await find('raft', 2), await find('raft', 3)]
  expect([first, second, third].map(({ results, more }) => [results.length, more])).toEqual([
    [20, true],
    [3, false],
    [0, false],
  ])
  expect(new Set([...first.results, ...second.results].map(({ title }) => title)).size).toBe(23)
})

it('finds the newest of all for a date alone', async () => {
  const [old, recent] = [await anEvent({ date: '2019-05-01' }), await anEvent({ date: '2021-05-01' })]
  const addTopics = (eventId: string, title: string, count: number) => db().$executeRaw`
    INSERT INTO "SearchItem" ("kind", "ownerId", "id", "title", "body", "public", "names", "words")
    SELECT 'topic', ${eventId}::uuid, gen_random_uuid(), ${title}, '', true, '', array_to_tsvector('{kind:topic}')
      FROM generate_series(1, ${count}::int)`
  await addTopics(old.id, 'Old topic', 400)
  await addTopics(recent.id, 'Recent topic', 1)
  const years = [...Array.from({ length: 400 }, () => 2001), 2020]
  const resources = years.map((year) => ({ id: newId(), title: `From ${year}`, kind: 'book', line: '', year }))
  await db().resource.createMany({ data: resources.map((resource) => ({ ...resource, slug: resource.id })) })
  expect((await titles('before:2022')).slice(0, 5)).toEqual([
    'Coffee Chat',
    'Recent topic',
    'From 2020',
    'Coffee Chat',
    'Old topic',
  ])
  expect(await titles('after:2019')).toEqual(['Coffee Chat', 'Recent topic', 'From 2020'])
  expect((await find('before:2022', 21)).results.map(({ title }) => title)).toContain('From 2001')
})

it.each([
  ['"unbalanced', 'accepted'],
  ['a"b"c"', 'accepted'],
  [`it's a \\ 'quote' & | ! ( <-> :* raft`, 'accepted'],
  ['日本 \u0000 \uD800 😀', 'accepted'],
  ['to be or not to be', 'accepted'],
  ['kind:', 'accepted'],
  ['x'.repeat(300), 'accepted'],
  ['a '.repeat(150), 'accepted'],
  ['x'.repeat(10_000), 'too-long'],
  ['', 'accepted'],
  ['-- "" & | ! * : ()', 'nothing-to-find'],
  ['-raft', 'nothing-to-find'],
  ['before:yesterday', 'bad-date'],
])('answers %j with a result or a sentence', async (typed, code) => {
  await aResource('Raft')
  expect(codeOf(await searchSite(visitor, typed))).toBe(code)
})
