import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { ActiveLibraryFilters, sortMenuOf, typeMenuOf } from '#components/resources/library-filter.tsx'
import { LibraryTags, TypeShelves } from '#components/resources/library-first-page.tsx'
import { LibraryItemList } from '#components/resources/library-item-list.tsx'
import { TagLinks } from '#components/resources/tag-links.tsx'
import { ItemKindIcon } from '#components/search/item-kind-icon.tsx'
import { type LibraryFilters, type LibraryItem, libraryKindOrder } from '#domains/resources/library/view-library'
import { paths } from '#lib/paths'

const plain = (html: string) =>
  html
    .replace(/<[^>]*>|[\u2068\u2069]/g, '')
    .replaceAll('&amp;', '&')
    .trim()

/** The address of each link, by its text. */
const linksOf = (html: string) =>
  Object.fromEntries(
    [...html.matchAll(/<a [^>]*href="([^"]*)"[^>]*>(.*?)<\/a>/g)].map(([, href = '', text = '']) => [
      plain(text),
      plain(href),
    ]),
  )

it('has a different icon for each kind', () => {
  const icons = libraryKindOrder.map(
    (kind) => /<svg.*svg>/.exec(renderToStaticMarkup(<ItemKindIcon kind={kind} />))?.[0],
  )
  expect(new Set(icons).size).toBe(libraryKindOrder.length)
})

describe('a row', () => {
  const paper: LibraryItem = {
    ...{ id: '0', slug: 'raft', title: 'Raft', url: 'https://www.example.org/raft', author: 'Ongaro', year: 2014 },
    ...{ line: 'Consensus.', tags: ['raft'], revision: 0, mentionCount: 2, meetingCount: 2, startHere: false },
    ...{ lastMentionDay: '2026-05-14', kind: 'paper', page: null, otherNames: [] },
  }
  const htmlOf = (item: LibraryItem) => renderToStaticMarkup(<LibraryItemList items={[item]} />)
  const linesOf = (item: LibraryItem) =>
    htmlOf(item)
      .split(/<\/(?:p|h3)>/)
      .map(plain)
      .filter(Boolean)

  it('has title, type, author and one sentence, and one link', () => {
    expect(linesOf(paper)).toEqual(['Raft', 'Paper · Ongaro', 'Consensus.'])
    expect(linksOf(htmlOf(paper))).toEqual({ Raft: '/resources/item/raft' })
  })

  it('has the website if there is no author', () => {
    expect(linesOf({ ...paper, author: null, line: '' })).toEqual(['Raft', 'Paper · example.org'])
  })
})

it('leads from a shelf to the rest of its type, if there is any', () => {
  const shelves = [
    { title: 'Books', kind: 'book', items: [], hasMore: false, count: 3 },
    { title: 'Talks', kind: 'talk', items: [], hasMore: true, count: 1200 },
    { title: 'Tools', kind: 'tool', items: [], hasMore: true, count: 31 },
  ] as const
  expect(linksOf(renderToStaticMarkup(<TypeShelves shelves={shelves} />))).toEqual({
    'All 1,200 talks': '/resources?kind=talk',
    'All 31 tools': '/resources?kind=tool',
  })
})

it('counts the uses of a tag', () => {
  expect(linksOf(renderToStaticMarkup(<TagLinks tags={[{ name: 'raft', uses: 4 }]} />))).toEqual({
    'raft 4': '/tags/raft',
  })
})

const tagsOf = (...names: string[]) => names.map((name) => ({ key: name, name, uses: 4 }))

it('does not show a lone tag', () => {
  expect(renderToStaticMarkup(<LibraryTags tags={tagsOf('raft')} hasCurve={false} />)).toBe('')
})

it.each([
  [true, 'All tags, and the adoption curve'],
  [false, 'All tags'],
])('names the curve only if there is one: %s', (hasCurve, label) => {
  const html = renderToStaticMarkup(<LibraryTags tags={tagsOf('raft', 'logs')} hasCurve={hasCurve} />)
  expect(linksOf(html)[label]).toBe('/tags')
})

describe('the filters', () => {
  const href = ({ kind, ...rest }: LibraryFilters) => paths.resources(kind, rest)

  it('are menus that keep the other filters, and start at the first page', () => {
    const listQuery = { kind: 'video', tag: 'raft', page: 3 } as const
    expect(typeMenuOf(listQuery, [{ kind: 'paper', count: 2 }], href)).toMatchObject({
      value: 'video',
      options: [
        { label: 'All types', href: '/resources?tag=raft' },
        { label: 'Papers', href: '/resources?kind=paper&tag=raft' },
        { label: 'Videos', href: '/resources?kind=video&tag=raft' },
      ],
    })
    expect(sortMenuOf(listQuery, 'added', href, { hasMentions: true })).toMatchObject({
      value: 'added',
      options: expect.arrayContaining([
        { value: 'title', label: 'Title', href: '/resources?kind=video&tag=raft&sort=title' },
      ]),
    })
  })

  it('name mentions only if the list has some', () => {
    const labelsOf = (hasMentions: boolean) =>
      sortMenuOf({}, 'recent', href, { hasMentions }).options.map(({ label }) => label)

    expect(labelsOf(true)).toEqual(['Recently mentioned', 'Most mentioned', 'Title', 'Recently added'])
    expect(labelsOf(false)).toEqual(['Default order', 'Title', 'Recently added'])
    expect(sortMenuOf({ sort: 'mentions' }, 'recent', href, { hasMentions: false }).value).toBe('title')
  })

  it('say what an address filters, and can be removed one by one', () => {
    const listQuery = { tag: 'raft', year: 1978, discussed: true, q: 'clocks', page: 2 }
    const html = renderToStaticMarkup(<ActiveLibraryFilters listQuery={listQuery} tagName="Raft" href={href} />)
    expect(linksOf(html)).toEqual({
      'Remove filter: Raft': '/resources?year=1978&discussed=on&q=clocks',
      'Remove filter: Published in 1978': '/resources?tag=raft&discussed=on&q=clocks',
      'Remove filter: Discussed at our events': '/resources?tag=raft&year=1978&q=clocks',
      'Remove filter: “clocks”': '/resources?tag=raft&year=1978&discussed=on',
    })
  })
})
