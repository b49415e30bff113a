import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { getNotes, getNotesWithResolvedLinks } from '#domains/notes/queries'
import { createNotes } from '#domains/notes/store'
import { getTopic } from '#domains/notes/topics/queries'
import { addResource, editResource, mergeResource } from '#domains/resources/commands-resources'
import { resourceBody } from '#domains/resources/library/schema'
import {
  getBacklinks,
  getBrokenLinks,
  getWikiLinkPath,
  resolveLinks,
  suggestLinkTargets,
} from '#domains/resources/mentions/queries'
import { getResources } from '#domains/resources/queries-library'
import { seedEmptySite } from '#domains/sample/seed'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { asPrismaJson } from '#lib/db/json'
import { textOf } from '#lib/markdown/excerpt'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { linksIn } from '#lib/markdown/wiki'
import { aRestoredBackup } from '#tests/integration/db/released-site'
import { exported } from '#tests/integration/support/community'
import { aPage, aPaper, notesOn, rewrite } from '#tests/integration/support/mentions'
import { switchDatabase } from '#tests/integration/support/other-database'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'

type Made = { id: string; slug: string }

async function shown({ slug }: Made) {
  const notes = await getNotes(visitor, slug)
  if (!notes) throw new Error(`${slug} has no public notes.`)
  return (await getNotesWithResolvedLinks(notes)).tree
}

/** Where the links of published notes lead, apart from their headings. */
async function hrefs(event: Made) {
  const blocks = (await shown(event)).children.filter((node) => node.type === 'element' && node.tagName !== 'h2')
  return blocks.flatMap(linksIn).map(({ properties }) => properties.href)
}
const retitle = ({ id }: Made, title: string) => db().event.update({ where: { id }, data: { title } })
const setStatus = ({ id }: Made, status: 'draft' | 'published') =>
  db().notes.update({ where: { eventId: id }, data: { status } })
const linkedFrom = async (kind: 'page' | 'resource' | 'notes' | 'topic', { id }: { id: string }) =>
  (await getBacklinks({ kind, id })).items.map(({ slug }) => slug)
const described = (summary: string) => ({ summary, summaryTree: asPrismaJson(renderMarkdownOrThrow(summary).tree) })
const paper = (title: string, url?: string, tags = '') => resourceBody.parse({ title, url, tags, kind: 'paper' })

describe('a bound link', () => {
  it.each(['before', 'after'])('follows a corrected heading and title, if written %s them', async (when) => {
    const write = () => notesOn('2026-04-09', '[[Tail latncy]] [[Chat of 2026-03-12]]')
    const early = when === 'before' ? await write() : null
    const march = await notesOn('2026-03-12', '## Tail latncy\n\nHedge.')
    const april = early ?? (await write())
    await rewrite(march, '## Tail latency\n\nHedge.')
    await retitle(march, 'Spring chat')
    expect(await hrefs(april)).toEqual(['/notes/2026-03-12/tail-latency', '/notes/2026-03-12'])
    expect(await linkedFrom('topic', await db().notesTopic.findFirstOrThrow())).toEqual([april.slug])
    expect(await linkedFrom('notes', march)).toEqual([april.slug])
    // As in an email or on a board.
    expect(await getWikiLinkPath('Tail latncy')).toBe('/notes/2026-03-12/tail-latency')
  })

  it('is not taken over by its own notes, later notes or a new resource', async () => {
    const [march, april] = [await notesOn('2026-03-12', '## Raft'), await notesOn('2026-04-09', '')]
    for (const event of [march, april]) await retitle(event, 'Coffee chat')
    await rewrite(april, '[[Coffee chat]] [[Raft]]')
    await retitle(await notesOn('2026-05-14', ''), 'Coffee chat')
    const raft = await aPaper('Raft')
    await rewrite(april, 'See [[Coffee chat]] [[Raft]]')
    expect(await hrefs(april)).toEqual(['/notes/2026-03-12', '/notes/2026-03-12/raft'])
    expect(await linkedFrom('resource', raft)).toEqual([])
    expect((await suggestLinkTargets('Raft')).map(({ insert }) => insert)).toEqual([
      '/resources/item/raft|Raft',
      '/notes/2026-03-12/raft|Raft',
    ])
    expect((await suggestLinkTargets('Coffee'))[0]?.insert).toBe('/notes/2026-05-14|Coffee chat')
  })

  it('comes back with an earlier version of its text', async () => {
    await notesOn('2026-03-12', '## Raft')
    const april = await notesOn('2026-04-09', '[[Raft]]')
    await rewrite(april, 'Nothing.')
    await aPage('Raft')
    await rewrite(april, '[[Raft]]')
    expect(await hrefs(april)).toEqual(['/notes/2026-03-12/raft'])
  })

  it('is plain text while its target is unpublished, even if something else has the name', async () => {
    const [march, page] = [await notesOn('2026-03-12', '## Raft\n\nLogs'), await aPage('Clocks')]
    const april = await notesOn('2026-04-09', '[[Raft]] [[Clocks]]')
    await setStatus(march, 'draft')
    await db().entry.updateMany({ data: { status: 'draft', title: 'Secret' } })
    await Promise.all([aPaper('Raft'), aPaper('Clocks')])
    expect((await shown(april)).children).toMatchObject([
      { children: ['Raft', ' ', 'Clocks'].map((value) => ({ type: 'text', value })) },
    ])
    expect(valued(await getBrokenLinks(await aMember('Olga', 'organizer'))).links).toHaveLength(2)
    await setStatus(march, 'published')
    await db().entry.updateMany({ data: { status: 'published' } })
    expect(await hrefs(april)).toEqual(['/notes/2026-03-12/raft', '/resources/clocks'])
    expect(await linkedFrom('page', page)).toEqual([april.slug])
  })

  it('follows a merge, and is free again once its target is deleted', async () => {
    const [copy, into] = [await aPaper('Copy'), await aPaper('Tail')]
    const april = await notesOn('2026-04-09', '[[Copy]]')
    valued(await mergeResource(await aMember('Olga', 'organizer'), copy.id, into.id))
    expect([await hrefs(april), await linkedFrom('resource', into)]).toEqual([['/resources/item/tail'], [april.slug]])
    await db().resource.deleteMany()
    expect(await hrefs(april)).toEqual([])
    const page = await aPage('Copy')
    expect([await hrefs(april), await linkedFrom('page', page)]).toEqual([['/resources/copy'], [april.slug]])
  })

  it('is the same in a new event of a series', async () => {
    const { id: seriesId } = await db().series.create({
      data: {
        ...{ id: crypto.randomUUID(), title: 'Tea', summary: '[[Raft]]', mode: 'online', timeZone: 'UTC' },
        ...{
          rule: 'FREQ=WEEKLY;BYDAY=TH',
          firstDate: '2026-01-01',
          startTime: '18:00',
          endTime: '19:00',
          ahead: 1,
          publishes: true,
        },
      },
    })
    await notesOn('2026-03-12', '## Raft')
    await anEvent({ seriesId, seriesDate: '2026-04-09', ...described('[[Raft]]') })
    await aPage('Raft')
    const { id } = await anEvent({ seriesId, seriesDate: '2026-04-16', ...described('[[Raft]]') })
    const tree = await resolveLinks(renderMarkdownOrThrow('[[Raft]]').tree, { source: `event:${id}` })
    expect(linksIn(tree)).toMatchObject([{ properties: { href: '/notes/2026-03-12/raft' } }])
  })

  it('survives an export and its import', async () => {
    await seedEmptySite('Tea')
    const march = await notesOn('2026-03-12', '## Rafr\n\nLogs')
    const april = await notesOn('2026-04-09', '[[Rafr]] [[Chat of 2026-03-12]]')
    await rewrite(march, '## Raft\n\nLogs')
    await retitle(march, 'Spring chat')
    await aPage('Rafr')
    const files = await exported()
    const page = [...files].find(([path]) => /^public\/events\/.*2026-04-09.*html$/.test(path))?.[1]
    expect(String(page)).toMatch(/2026-03-12[^"]*\.html">Rafr</)
    await resetDatabase()
    await seedEmptySite('A new site')
    valued(await importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, {}))
    expect(await hrefs(april)).toEqual(['/notes/2026-03-12/raft', '/notes/2026-03-12'])
    expect(await getWikiLinkPath('/notes/2026-03-12/rafr')).toBe('/notes/2026-03-12/raft')
  })
})

it('prefers a current title to a former one', async () => {
  const [page, resource] = [await aPage('Raft'), await aPaper('Paxos')]
  await db().entry.update({ where: { id: page.id }, data: { title: 'Logs', formerTitles: ['Raft'] } })
  await db().resource.update({ where: { id: resource.id }, data: { title: 'Synod' } })
  await notesOn('2026-03-12', '## Raft\n\n## Paxos')
  for (const name of ['raft', 'paxos']) expect(await getWikiLinkPath(name)).toBe(`/notes/2026-03-12/${name}`)
})

it('frees the link of a resource that was corrected, but not of one that was merged', async () => {
  const olga = await aMember('Olga', 'organizer')
  const raft = valued(await addResource(olga, paper('Raft', 'example.org/paxos?utm_source=chat')))
  expect(await db().resource.findMany()).toMatchObject([{ url: 'https://example.org/paxos' }])
  const april = await notesOn('2026-04-09', 'example.org/paxos')
  valued(await editResource(olga, raft.id, paper('Raft', 'https://example.org/raft')))
  const paxos = valued(await addResource(olga, paper('Paxos', 'https://example.org/paxos')))
  expect([await linkedFrom('resource', raft), await linkedFrom('resource', paxos)]).toEqual([[], [april.slug]])
  const at = async (url: string) => (await getResources({ page: 1, limit: 5, url })).resources
  expect([await at('http://example.org/paxos/'), await at('https://example.org')]).toMatchObject([
    [{ id: paxos.id }],
    [],
  ])
  expect(linksIn(await shown(april)).map(textOf)).toEqual(['Paxos'])
  valued(await mergeResource(olga, paxos.id, raft.id))
  expect(codeOf(await addResource(olga, paper('Again', 'https://example.org/paxos')))).toBe('already-in-library')
})

it('links to headings, also from the page of a topic', async () => {
  await aPage('Clocks', '## Wall time')
  const april = await notesOn('2026-04-09', '## Raft\n\n[It](#nodejs) [[Clocks#Wall time]]\n\n## Node.js')
  expect(await hrefs(april)).toEqual(['#s-node-js', '/resources/clocks#s-wall-time'])
  const topic = await getTopic({ eventSlug: april.slug, slug: 'raft' })
  expect(topic && linksIn(topic.tree)[0]?.properties.href).toBe('/notes/2026-04-09#s-node-js')
})

it('lists an event whose description has a path under what it links to', async () => {
  const page = await aPage('Clocks')
  const event = await anEvent(described('Read [our page](/resources/clocks).'))
  expect(await linkedFrom('page', page)).toEqual([event.slug])
})

it('orders the discussions of one day by their time', async () => {
  for (const [at, hour] of ['18', '12', '08'].entries()) {
    const times = { startsAt: new Date(`2026-04-09T${hour}:00Z`), endsAt: new Date(`2026-04-09T${hour}:30Z`) }
    const id = `00000000-0000-4000-8000-00000000000${at}`
    const event = await anEvent({ id, slug: hour, date: '2026-04-09', ...times })
    await transaction((tx) => createNotes(tx, id, renderMarkdownOrThrow('')))
    await rewrite(event, '## Raft')
  }
  expect(await getTopic({ eventSlug: '08', slug: 'raft' })).toMatchObject({
    earlier: [],
    later: [{ event: { slug: '12' } }, { event: { slug: '18' } }],
  })
})

it('corrects the spelling of a tag with its last use', async () => {
  const olga = await aMember('Olga', 'organizer')
  const ids = [await aPaper('One', null, ['GRPC']), await aPaper('Two', null, ['GRPC'])].map(({ id }) => id)
  const names = []
  for (const id of ids) {
    valued(await editResource(olga, id, paper('Guide', undefined, 'gRPC')))
    names.push((await db().tag.findFirstOrThrow()).name)
  }
  expect(names).toEqual(['GRPC', 'gRPC'])
})

it('redirects the former address of a topic only if that was public', async () => {
  const event = await anEvent({ slug: 'april' })
  await transaction((tx) => createNotes(tx, event.id, renderMarkdownOrThrow('## Ana on layoffs\n\nSaid.')))
  await rewrite(event, '## On layoffs\n\nSaid.')
  await setStatus(event, 'draft')
  await rewrite(event, '## Layoffs\n\nSaid.')
  const leads = (slug: string) => getWikiLinkPath(`/notes/april/${slug}`)
  expect([await leads('ana-on-layoffs'), await leads('on-layoffs')]).toEqual([null, '/notes/april/layoffs'])
})

it('binds the stored links of release 0.3.0 to what they led to', async () => {
  await switchDatabase(await aRestoredBackup('0.3.0'))
  const bindings = () => db().linkBinding.findMany({ orderBy: [{ source: 'asc' }, { key: 'asc' }] })
  const bound = await bindings()
  const topic = await db().notesTopic.findFirstOrThrow({ where: { title: 'Permission flags' } })
  expect(bound).toContainEqual(expect.objectContaining({ key: '[[permission-flags]]', targetId: topic.id }))
  expect(bound.filter(({ targetId }) => targetId === null)).toEqual([])
  await aPage('Permission flags')
  await runDueJobs()
  expect(await bindings()).toEqual(bound)
})
