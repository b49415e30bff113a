import { expect, it } from 'vitest'
import { publishNotes, startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { fillInTagDefinitions } from '#domains/resources/tags/tags'
import { seedEmptySite } from '#domains/sample/seed'
import {
  filterListBySearch,
  findSearchWithoutExclusions,
  findSearchWithoutFilters,
  searchSite,
} from '#domains/search/queries'
import { searchAnswer } from '#domains/search/schema'
import { saveSiteText } from '#domains/site/store'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { accepted } from '#tests/integration/support/board'
import { aClosedMeeting } from '#tests/integration/support/closed-meeting'

const now = new Date('2026-12-25T20:00:00Z')
const find = async (typed: string) => searchAnswer.parse(accepted(await searchSite(visitor, typed, 1, now)))
const titles = async (typed: string) => (await find(typed)).results.map(({ title }) => title)

async function aResource(title: string, change: { kind?: string; url?: string; year?: number; slug?: string } = {}) {
  const id = newId()
  await db().resource.create({ data: { id, slug: id, title, kind: 'book', line: '', ...change } })
  return id
}

/** A closed meeting on this day, with these published notes. Its board has the topic “# Clocks”. */
async function notesOf(date: string, markdown: string) {
  const meeting = await aClosedMeeting()
  const { organizer, eventId } = meeting
  await db().event.update({ where: { id: eventId }, data: { date } })
  accepted(await startNotes(organizer, eventId))
  accepted(await publishNotes(organizer, eventId, { markdown, revision: 0 }))
  return meeting
}

const url = 'https://example.org/tail'
const aPaper = () => aResource('The Tail at Scale', { kind: 'paper', url, year: 2013, slug: 'tail' })
const aMention = (date: string) => notesOf(date, `## Hedged requests\n\n- Worth a [read](${url})`)

it('shows the best partial matches, and says what each lacks', async () => {
  for (const title of ['Tail latency', 'Latency numbers', 'Tea']) await aResource(title)
  expect(await find('sluggish tail latency')).toMatchObject({
    similar: true,
    results: [{ title: 'Tail latency', missing: ['sluggish'] }],
  })
  expect((await find('latency xylophone')).results.map(({ missing }) => missing)).toEqual([
    ['xylophone'],
    ['xylophone'],
  ])
  expect(await find('tail latency')).toMatchObject({ similar: false, results: [{ missing: [] }] })
  expect(await find('xylophone zither')).toEqual({ results: [], similar: false, more: false })
  expect(await titles('latency xylophone -tail')).toEqual(['Latency numbers'])
  expect(await titles('latency xylophone kind:paper')).toEqual([])
  expect(await filterListBySearch(visitor, 'sluggish tail latency', ['resource'])).toMatchObject({
    similar: true,
    ids: { size: 1 },
  })
})

it('finds the text with most words among thousands with one of them', async () => {
  await db().$executeRaw`
    INSERT INTO "Resource" ("id", "slug", "title", "kind", "line")
    SELECT gen_random_uuid(), word || n, word, 'book', '' FROM unnest('{queue,cache,clock}'::text[]) word, generate_series(1, 400) n`
  await aResource('A cache with a clock')
  expect((await titles('queue cache clock xylophone'))[0]).toBe('A cache with a clock')
})

it('takes a word for a kind, or for itself', async () => {
  await aResource('Raft, explained', { kind: 'video' })
  await aResource('Raft in depth', { kind: 'paper' })
  await aResource('Raft on paper')
  await aResource('Raft for everyone')
  expect(await titles('that raft paper')).toEqual(['Raft in depth', 'Raft on paper'])
  expect(await titles('talks on raft')).toEqual(['Raft, explained'])
})

it('takes a season for a date, or for a name', async () => {
  await aResource('Spring Boot')
  await notesOf('2026-04-09', '## Boot times')
  expect((await titles('spring boot'))[0]).toBe('Spring Boot')
  expect(await titles('boot last spring kind:topic')).toEqual(['Boot times'])
})

it('dates a resource by its year and by each mention, and leads to its page', async () => {
  await aPaper()
  await aResource('Another paper', { kind: 'paper' })
  await aMention('2025-10-09')
  await aMention('2026-04-09')
  expect((await find('that paper somebody mentioned in spring')).results).toMatchObject([
    { href: '/resources/item/tail', date: '2013-01-01', mentioned: ['2026-04-09', '2025-10-09'], missing: [] },
  ])
  const exact = ['paper 2026', 'paper last year', 'paper from 2013', 'paper in October', 'hedged kind:paper']
  const limits = ['after:2026-03', 'before:2014', 'after:2024 before:2026'].map((limit) => `kind:paper ${limit}`)
  for (const typed of [...exact, ...limits])
    expect(await find(typed), typed).toMatchObject({ similar: false, results: [{ title: 'The Tail at Scale' }] })
  expect(await titles('kind:paper after:2014 before:2025')).toEqual([])
  expect((await titles('after:2000')).filter((title) => title === 'The Tail at Scale')).toHaveLength(1)
  expect(await titles('after:2026-03')).toContain('The Tail at Scale')
  expect((await find('paper from June')).results[0], 'a month off').toMatchObject({ missing: ['june'] })
})

it('follows a moved event, withdrawn notes, and a resource that arrives later', async () => {
  const { organizer, eventId } = await aMention('2026-04-09')
  await aPaper()
  const kindsIn = async (month: string) => (await find(`in ${month}`)).results.map(({ kind }) => kind)
  const all = ['event', 'topic', 'resource']
  expect(await kindsIn('April')).toEqual(all)
  await db().event.update({ where: { id: eventId }, data: { date: '2026-08-13' } })
  expect([await kindsIn('April'), await kindsIn('August')]).toEqual([[], all])
  accepted(await unpublishNotes(organizer, eventId, null))
  expect(await titles('hedged')).toEqual([])
  expect((await find('scale')).results).toMatchObject([{ mentioned: [] }])
})

it('leads to the reviewed topic, and forgets the board’s wording while notes are published', async () => {
  const { organizer, eventId, slug } = await notesOf('2026-04-09', '## Typed by hand\n\nSomeone brought tea.')
  expect((await find('tea kind:topic')).results).toMatchObject([
    { title: 'Typed by hand', href: `/notes/${slug}/typed-by-hand`, date: '2026-04-09' },
  ])
  expect(await titles('clocks')).toEqual([])
  accepted(await unpublishNotes(organizer, eventId, null))
  expect([await titles('clocks'), await titles('typed')]).toEqual([['# Clocks'], []])
})

it('finds a topic in notes by the current details of the board’s topic with that title', async () => {
  const { organizer, eventId } = await aClosedMeeting()
  const where = { status: 'discussed' } as const
  await db().topic.updateMany({ where, data: { title: 'Clocks', details: 'Mine runs backwards.' } })
  accepted(await startNotes(organizer, eventId))
  accepted(await publishNotes(organizer, eventId, { markdown: '## Clocks\n\nThey drift.', revision: 0 }))
  expect((await find('backwards')).results).toMatchObject([{ title: 'Clocks', excerpt: [{ text: 'They drift.' }] }])
  await db().topic.updateMany({ where, data: { details: '' } })
  expect(await titles('backwards')).toEqual([])
})

it('finds neither a topic nor a resource by words that a moderator has hidden since', async () => {
  await aPaper()
  await notesOf('2026-04-09', `## Quarrelsome clocks\n\n- See [this](${url})`)
  expect(await titles('quarrelsome')).toHaveLength(2)
  expect(await titles('quarrelsome kind:notes')).toHaveLength(1)
  await db().topic.updateMany({ where: { title: '# Clocks' }, data: { title: 'Quarrelsome clocks', hidden: true } })
  expect(await titles('quarrelsome')).toEqual([])
})

it('finds the site’s own pages as organizers write them, but not in the library’s list', async () => {
  await seedEmptySite('Tea Chat')
  await saveSiteText(db(), 'problems', renderMarkdownOrThrow('The Byzantine generals may lie.'))
  expect((await find('Byzantine generals kind:page')).results).toMatchObject([
    { kind: 'page', href: '/about#problems' },
  ])
  expect((await filterListBySearch(visitor, 'byzantine', ['resource', 'page']))?.ids.size).toBe(0)
  expect([await titles('cookies'), await titles('insults')]).toEqual([['Privacy'], ['Code of conduct']])
  await saveSiteText(db(), 'problems', renderMarkdownOrThrow(''))
  await saveSiteText(db(), 'conduct', renderMarkdownOrThrow('Be kind.'))
  await db().site.updateMany({ data: { name: 'Mate Chat' } })
  expect([await titles('byzantine'), await titles('insults'), await titles('mate')]).toEqual([
    [],
    [],
    ['About Mate Chat'],
  ])
})

it('finds the page of a tag by its definition', async () => {
  await fillInTagDefinitions(db(), [{ name: 'Peer to peer', definition: 'No one in the middle.' }])
  expect((await find('middle')).results).toMatchObject([{ kind: 'page', label: 'tag', href: '/tags/peer-to-peer' }])
  await db().tag.updateMany({ data: { definition: '' } })
  expect(await titles('peer')).toEqual([])
})

it('finds a title by its initials', async () => {
  const meant = {
    'Designing Data-Intensive Applications': ['DDIA', 'ddia', 'that ddia book'],
    'Patterns of Enterprise Application Architecture': ['PoEAA', 'peaa'],
    'The Art of Computer Programming: Volume 1': ['TAOCP', 'aocp'],
    'Implementing Remote Procedure Calls': ['RPCs', 'rpc'],
    'Sagas or two-phase commit?': ['2PC'],
  }
  for (const title of Object.keys(meant)) await aResource(title)
  for (const [title, searches] of Object.entries(meant))
    for (const typed of searches) expect((await titles(typed))[0], typed).toBe(title)
  expect((await filterListBySearch(visitor, 'ddia', ['resource']))?.ids.size).toBe(1)
  expect(await titles('PCS')).toEqual([])
})

it('puts a word before initials, and takes it for initials only in capitals', async () => {
  await aResource('Testing Every Assumption')
  await aResource('Tea for two')
  expect(await titles('tea')).toEqual(['Tea for two'])
  expect(await titles('TEA')).toEqual(['Tea for two', 'Testing Every Assumption'])
})

it('finds and marks a phrase by its initials, unless a moderator has hidden it', async () => {
  await notesOf('2026-04-09', '## Queues\n\n- Use a dead-letter queue\n- Drain it nightly. Watch backlogs.')
  const [found, ...others] = (await find('DLQ')).results
  expect([found?.title, others]).toEqual(['Queues', []])
  expect(found?.excerpt).toContainEqual({ text: 'dead-letter queue', match: true })
  expect(await titles('NWB')).toEqual([])
  await db().line.updateMany({ data: { text: 'Use a dead-letter queue', hidden: true } })
  expect(await titles('DLQ')).toEqual([])
})

it('finds a resource by its other names, also with a typo', async () => {
  const id = await aResource('Compilers')
  await db().resource.update({
    where: { id },
    data: { otherNames: ['the dragon book', 'Principles Techniques Tools'] },
  })
  for (const typed of ['dragon book', 'dargon', 'PTT']) expect(await titles(typed), typed).toEqual(['Compilers'])
  await db().resource.update({ where: { id }, data: { otherNames: [] } })
  expect(await titles('dragon')).toEqual([])
})

it('shows a topic or its notes, but not both', async () => {
  await notesOf(
    '2026-04-09',
    'Biscuits first.\n\n## Hedging\n\nAsk a second replica.\n\n## Quorums\n\nCount each replica.',
  )
  const kindsOf = async (typed: string) => (await find(typed)).results.map(({ kind }) => kind)
  expect(await kindsOf('replica')).toEqual(['topic', 'topic'])
  expect(await kindsOf('hedging xylophone')).toEqual(['topic'])
  for (const typed of ['biscuits', 'hedging quorums', 'replica kind:notes', 'the notes about a second replica'])
    expect(await kindsOf(typed), typed).toEqual(['notes'])
})

it('offers a search without its filters only if that finds something', async () => {
  await aResource('Raft')
  expect(await findSearchWithoutFilters(visitor, 'raft kind:paper -tea before 2001')).toBe('raft')
  for (const typed of ['xylophone kind:paper', 'xylophone', 'kind:paper'])
    expect(await findSearchWithoutFilters(visitor, typed), typed).toBeNull()
})

it('offers a search without its exclusions only if that has an exact match', async () => {
  await aResource('Never run rm -rf')
  expect(await findSearchWithoutExclusions(visitor, 'run rm -rf kind:resource')).toBe('run rm kind:resource')
  for (const typed of ['run xylophone -rf', 'run  rm --rf', 'run rm kind:person'])
    expect(await findSearchWithoutExclusions(visitor, typed), typed).toBeNull()
})

it.each([
  ['Go on Kubernetes', 'Kubernetes operators in Go', 'Kubernetes operators in Java'],
  ['from go to rust', 'Rust for Go programmers', 'Rust for Java programmers'],
  ['R on Kubernetes', 'Kubernetes for R', 'Kubernetes for Rust'],
  ['Go generics', 'Generics in Go', 'Generics in Java'],
  ['golang', 'Generics in Go', 'Time to go'],
  ['IT budget', 'The IT budget', 'Is it in the budget?'],
  ['F#', 'F# pipelines', 'Plan F fallback'],
  ['c#', 'C# pipelines', 'F# pipelines'],
  ['.NET', 'ASP.NET hosting', 'Network partitions'],
  ['vue.js', 'VueJS forms', 'Node.js forms'],
  ['vuejs', 'Vue.js forms', 'Node.js forms'],
  ['cicd', 'CI/CD pipelines', 'CD players'],
  ['wifi', 'Wi-Fi at the venue', 'Hi-fi at the venue'],
  ['k8s', 'Kubernetes at home', 'Docker at home'],
  ['合意', '分散システムの合意形成について', '意見の合流'],
  ['合意の形成', '分散システムの合意形成について', '意見の合流'],
  ['"合意形成"', '分散システムの合意形成について', '合意の形成'],
  ['形成 -分散', '合意の形成', '分散システムの合意形成について'],
  ['ﾃﾞｰﾀ', '分散データベース', '分散システム'],
  ['库', '分布式数据库', '分布式系统'],
  ['数据库', '我们讨论分布式数据库的一致性', '数据结构'],
  ['Redis', 'Kubernetesを使ったRedisの運用', 'Kubernetesの運用'],
  ['ข้อมูล', 'ฐานข้อมูลแบบกระจาย', 'ระบบแบบกระจาย'],
  ['시스템', '분산시스템의 합의', '분산 데이터'],
])('finds by %j %j and not %j', async (typed, meant, other) => {
  await aResource(meant)
  await aResource(other)
  expect(await find(typed)).toMatchObject({ similar: false, results: [{ title: meant }] })
})
