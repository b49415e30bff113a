import { beforeEach, describe, expect, it } from 'vitest'
import { addResource, editResource, mergeResource, removeResource } from '#domains/resources/commands-resources'
import { resourceBody } from '#domains/resources/library/schema'
import type { LibraryFilters } from '#domains/resources/library/view-library'
import { findLinkTargets } from '#domains/resources/mentions/store'
import {
  getLibrary,
  getMostUsedTags,
  getPossibleDuplicates,
  getResourceByUrl,
} from '#domains/resources/queries-library'
import { addManyResources, findExistingResources, type NewResource } from '#domains/resources/store-bulk-add'
import { type Member, visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { paths } from '#lib/paths'
import { aPage, aPaper, notesOn } from '#tests/integration/support/mentions'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

let olga: Member

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const said = (title: string, more: object = {}) => resourceBody.parse({ title, kind: 'paper', ...more })
const add = async (title: string, more: object = {}) => valued(await addResource(olga, said(title, more)))
const addMany = (items: NewResource[]) => transaction((tx) => addManyResources(tx, items))
const titles = async (wish: LibraryFilters) => (await getLibrary(visitor, wish)).items.map(({ title }) => title)

describe('the list', () => {
  it('combines kind, tag, year and "discussed here", and counts what is left of each kind', async () => {
    const match = { tags: 'Peer to peer', year: 2014 }
    await add('All four', { ...match, url: 'https://example.org/1' })
    await add('A problem', { ...match, url: 'https://example.org/2', kind: 'problem' })
    await add('Another tag', { ...match, url: 'https://example.org/3', tags: 'peer' })
    await add('Another year', { ...match, url: 'https://example.org/4', year: 2015 })
    await add('Only on a page', { ...match, url: 'https://example.org/5' })
    await notesOn('2026-04-01', [1, 2, 3, 4].map((each) => `https://example.org/${each}`).join(' '))
    await aPage('Our page', 'https://example.org/5')
    expect(
      await getLibrary(visitor, { kind: 'paper', tag: 'peer-to-peer', year: 2014, discussed: true }),
    ).toMatchObject({
      items: [{ title: 'All four' }],
      found: 1,
      kinds: [
        { kind: 'paper', count: 1 },
        { kind: 'problem', count: 1 },
      ],
    })
    expect(await titles({ year: 2026 })).toEqual(['Our page'])
  })

  it('offers the seven most used tags, the most used first', async () => {
    await add('One', { tags: 'a, b, c, d, e, f, g, Peer to peer' })
    await add('Two', { tags: 'peer-to-peer' })
    const tags = await getMostUsedTags()
    expect(tags.map(({ name, uses }) => `${name} ${uses}`).join()).toBe('Peer to peer 2,a 1,b 1,c 1,d 1,e 1,f 1')
  })

  it('finds entries without a tag, but not a draft whose tags are not public yet', async () => {
    await add('Tagged', { tags: 'raft' })
    await add('Bare')
    await aPage('Bare page')
    const { id } = await aPage('Tagged draft')
    await db().entry.update({ where: { id }, data: { status: 'draft', tags: ['raft'] } })
    expect(await getLibrary(olga, { untagged: true, sort: 'title' })).toMatchObject({
      items: [{ title: 'Bare' }, { title: 'Bare page' }],
      found: 2,
    })
  })

  it('sorts by last mention, by the number of mentions, by title and by arrival', async () => {
    for (const [at, title] of ['Often', 'Lately', 'never'].entries()) {
      const { id } = await add(title, { url: `https://example.org/${title}` })
      await db().resource.update({
        where: { id },
        data: { createdAt: new Date(2020, at), addedDay: `2020-0${at + 1}-01` },
      })
    }
    await aPage('A page of January')
    for (const day of ['2025-01-01', '2025-02-01']) await notesOn(day, 'https://example.org/Often')
    await notesOn('2026-04-01', 'https://example.org/Lately')
    expect(await titles({})).toEqual(['Lately', 'A page of January', 'Often', 'never'])
    expect(await titles({ sort: 'mentions' })).toEqual(['Often', 'Lately', 'A page of January', 'never'])
    expect(await titles({ sort: 'title' })).toEqual(['A page of January', 'Lately', 'never', 'Often'])
    expect(await titles({ sort: 'added', kind: 'paper' })).toEqual(['never', 'Lately', 'Often'])
  })

  it('sorts titles as a dictionary does, also after a change', async () => {
    const sorted = ['9 lives', '1984', 'C++ notes', '“Clean” code', 'Cobol', 'Écrire', 'Part 02', 'Part 9', 'Part 10']
    await addMany(sorted.toReversed().map((title) => ({ title, kind: 'paper', url: null })))
    await aPage('¿Über uns?')
    const { id } = await add('Aa')
    await db().resource.update({ where: { id }, data: { title: 'Zones' } })

    expect(await titles({ sort: 'title' })).toEqual([...sorted, '¿Über uns?', 'Zones'])
  })

  it('has each item on exactly one page, and shows the last page for one beyond it', async () => {
    await addMany(
      Array.from({ length: 50 }, (_, at) => ({ title: 'Same', kind: 'talk', url: `https://example.org/${at}` })),
    )
    await aPage('Same')
    const pages = await Promise.all([1, 2, 3, 99].map((page) => getLibrary(visitor, { page, sort: 'title' })))
    expect(pages.map(({ items, page }) => [page, items.length]).join(' ')).toBe('1,24 2,24 3,3 3,3')
    expect(new Set(pages.flatMap(({ items }) => items.map(({ id }) => id))).size).toBe(51)
  })

  it('shows drafts to organizers only', async () => {
    const { id } = await aPage('Draft')
    await db().entry.update({ where: { id }, data: { status: 'draft' } })
    expect(await getLibrary(await aMember('Mia'))).toMatchObject({ items: [], found: 0, kinds: [] })
    expect((await getLibrary(olga, { kind: 'page' })).items).toMatchObject([{ page: { draft: true } }])
  })
})

describe('an address', () => {
  const url = 'https://example.org/raft'
  const tracked = 'http://www.example.org/raft/?utm_source=mail'

  it('makes one resource from simultaneous requests that differ in tracking parameters', async () => {
    const results = await Promise.all([url, tracked].map((each) => addResource(olga, said('Raft', { url: each }))))
    expect(results.map(codeOf).toSorted()).toEqual(['already-in-library', 'ok'])
    expect(await getResourceByUrl(tracked)).toMatchObject({ slug: 'raft' })
  })

  it('cannot be given to a second resource, but twins of earlier releases stay editable', async () => {
    const [, twin, other] = [await aPaper('Raft', url), await aPaper('Twin', url), await add('Other')]
    expect(codeOf(await editResource(olga, other.id, said('Other', { url: tracked })))).toBe('already-in-library')
    expect(codeOf(await editResource(olga, twin.id, said('Renamed', { url })))).toBe('ok')
    expect(valued(await getPossibleDuplicates(olga, twin.id, 'Renamed'))).toMatchObject([{ title: 'Raft' }])
  })

  it('is free again once its resource is removed', async () => {
    valued(await removeResource(olga, (await add('Raft', { url })).id))
    expect(await add('Raft', { url })).toMatchObject({ slug: 'raft' })
  })
})

describe('a merge', () => {
  it('keeps what either knew, and old addresses and mentions follow', async () => {
    const from = await add('Raft (PDF)', {
      url: 'https://example.org/a',
      year: 2014,
      line: 'Clear.',
      tags: 'Raft, logs',
    })
    const into = await add('Raft', { url: 'https://example.org/b', author: 'Ongaro', tags: 'raft' })
    await notesOn('2026-03-01', 'https://example.org/b')
    await notesOn('2026-04-01', 'https://example.org/a')
    expect(valued(await getPossibleDuplicates(olga, from.id, 'Raft (PDF)'))).toMatchObject([{ id: into.id }])
    valued(await mergeResource(olga, from.id, into.id))
    await notesOn('2026-05-01', 'https://example.org/a')
    const kept = { title: 'Raft', url: 'https://example.org/b', author: 'Ongaro', year: 2014, line: 'Clear.' }
    expect((await getLibrary(visitor)).items).toMatchObject([
      { ...kept, tags: ['raft', 'logs'], meetingCount: 3, lastMentionDay: '2026-05-01' },
    ])
    expect(await getResourceByUrl('https://example.org/a')).toMatchObject({ slug: into.slug })

    // New resources with the old title don't take the old page's address.
    await add('Raft (PDF)')
    await addMany([{ title: 'Raft (PDF)', kind: 'talk', url: null }])
    const oldPage = paths.resource(from.slug)
    expect((await findLinkTargets(db(), [oldPage])).get(oldPage)).toMatchObject({ slug: into.slug })
  })

  it('refuses a form that was open before it', async () => {
    const [from, into] = [await add('One', { year: 2014 }), await add('Two')]
    valued(await mergeResource(olga, from.id, into.id))
    expect(codeOf(await editResource(olga, into.id, said('Two', { year: '' })))).toBe('edited-meanwhile')
  })

  it('leaves one resource if two organizers merge in opposite directions', async () => {
    const [one, two] = [await add('One'), await add('Two')]
    expect(codeOf(await mergeResource(olga, one.id, one.id.toUpperCase()))).toBe('same-resource')
    const results = await Promise.all([mergeResource(olga, one.id, two.id), mergeResource(olga, two.id, one.id)])
    expect(results.map(codeOf).toSorted()).toEqual(['no-such-resource', 'ok'])
    expect(await db().resource.count()).toBe(1)
  })
})

it('adds many resources, each once, and changes none that exist', async () => {
  const known = await add('Raft', { url: 'https://example.org/raft' })
  const items: NewResource[] = [
    { title: 'Renamed', kind: 'site', url: 'https://example.org/raft?utm_medium=x' },
    { title: 'Raft', kind: 'talk', url: 'https://example.org/talk', tags: ['raft'] },
    { title: 'Again', kind: 'talk', url: 'https://example.org/talk/' },
    { title: 'Raft', kind: 'book', url: null },
    { title: 'Raft', kind: 'book', url: null },
  ]
  expect(await findExistingResources(db(), items)).toEqual([known, null, null, null, null])
  const first = await addMany(items)
  expect(first.map(({ slug, added }) => `${slug}${added ? '!' : ''}`).join(' ')).toBe(
    'raft raft-2! raft-2 raft-3! raft-3',
  )
  expect(await addMany(items)).toEqual(first.map((each) => ({ ...each, added: false })))
  expect(await titles({})).toEqual(['Raft', 'Raft', 'Raft'])
})

it('lets other requests run while it prepares many resources', async () => {
  let [inThisTurn, most] = [0, 0]
  const items = Array.from(
    { length: 300 },
    (_, at): NewResource => ({
      title: `Book ${at}`,
      url: null,
      kind: 'book',
      get line() {
        most = Math.max(most, ++inThisTurn)
        setImmediate(() => {
          inThisTurn = 0
        })
        return ''
      },
    }),
  )
  await addMany(items)
  expect(most).toBe(100)
})
