import { describe, expect, it } from 'vitest'
import {
  getBacklinks,
  getBrokenLinks,
  getNextEventAcceptingTopics,
  getResourcePage,
  getSiteTextsWithResolvedLinks,
} from '#domains/resources/mentions/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { asPrismaJson } from '#lib/db/json'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { linksIn } from '#lib/markdown/wiki'
import { aPage, aPaper, notesOn } from '#tests/integration/support/mentions'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

const url = 'https://example.org/tail'
const described = (summary: string) => ({ summary, summaryTree: asPrismaJson(renderMarkdownOrThrow(summary).tree) })
const about = (markdown: string) =>
  db().siteText.create({ data: { key: 'about', markdown, tree: asPrismaJson(renderMarkdownOrThrow(markdown).tree) } })

describe('the page of a resource', () => {
  it('says where and when it came up, latest first', async () => {
    await aPaper('Tail', url)
    await notesOn('2026-03-12', url)
    await notesOn('2026-04-09', `## Latency\n\n${url}\n\nRead [[Tail]] twice.`)
    await aPage('Reading', url)
    expect((await getResourcePage(visitor, 'tail'))?.mentions.items).toMatchObject([
      { kind: 'topic', title: 'Latency', event: 'Chat of 2026-04-09', day: '2026-04-09', said: 'Read Tail twice.' },
      { kind: 'notes', title: 'Chat of 2026-03-12', said: '' },
      { kind: 'page', title: 'Reading' },
    ])
  })

  it('shows ten mentions at a time', async () => {
    await aPaper('Tail', url)
    await notesOn('2026-04-09', Array.from({ length: 13 }, (_, at) => `## T${at}\n\n${url}`).join('\n\n'))
    const pages = await Promise.all(
      [1, 2].map(async (page) => (await getResourcePage(visitor, 'tail', page))?.mentions),
    )
    expect(pages.map((page) => [page?.items.length, page?.hasOlder])).toEqual([
      [10, true],
      [3, false],
    ])
    expect(new Set(pages.flatMap((page) => page?.items.map(({ title }) => title))).size).toBe(13)
  })

  it('relates what came up with it, then what shares a tag', async () => {
    await Promise.all([aPaper('Tail', url, ['latency']), aPaper('Tagged', null, ['Latency']), aPaper('Other')])
    await Promise.all([aPage('With it'), aPage('Draft')])
    await db().entry.update({ where: { slug: 'draft' }, data: { status: 'draft', tags: ['latency'] } })
    await notesOn('2026-04-09', `## Latency\n\n${url} [[With it]] ${url}/unknown\n\n## Else\n\n[[Other]]`)
    expect((await getResourcePage(visitor, 'tail'))?.related.map(({ title }) => title)).toEqual(['With it', 'Tagged'])
  })

  it.each(['none', '', '\0', '../clocks'])('does not exist for the slug %j', async (slug) => {
    await aPage('Clocks')
    expect(await getResourcePage(visitor, slug)).toBeNull()
  })
})

it('lists the pages and published events that link to a page', async () => {
  const page = await aPage('Clocks', 'See [[Clocks]].')
  await aPage('Order', 'See [the page](clocks).')
  await anEvent({ title: 'Clock night', ...described('Read [[clocks]].') })
  await anEvent({ status: 'draft', ...described('[[Clocks]]') })
  const { items } = await getBacklinks({ kind: 'page', id: page.id })
  expect(items.map(({ title }) => title)).toEqual(['Clock night', 'Order'])
})

it('resolves links in the texts of the site', async () => {
  await Promise.all([aPage('Clocks'), about('[[Clocks]] [[none]]')])
  expect(linksIn((await getSiteTextsWithResolvedLinks(visitor)).about.tree)).toMatchObject([
    { properties: { href: '/resources/clocks' } },
  ])
})

it('shows organizers the broken links, until something has their name', async () => {
  const olga = await aMember('Olga', 'organizer')
  await about('[[Gossip]]')
  await anEvent(described('[[gossip]]'))
  await notesOn('2026-04-09', `## Raft\n\n[[Gossip]] [[Raft]] ${url}\n\n## Else\n\n[[Gossip]]`)
  await aPage('Order', '[Gone](/resources/gone)')
  const broken = async () => valued(await getBrokenLinks(olga)).links.map(({ kind, name }) => `${kind} ${name}`)
  expect(await broken()).toEqual(['site Gossip', 'event gossip', 'notes Gossip', 'page /resources/gone'])
  await aPage('Gossip')
  expect(await broken()).toEqual(['page /resources/gone'])
  expect(codeOf(await getBrokenLinks(await aMember('Mia')))).toBe('organizers-only')
})

it('proposes on the next board that still takes topics', async () => {
  expect(await getNextEventAcceptingTopics()).toBeNull()
  const [now, next] = [await anEvent({ startsAt: new Date(0) }), await anEvent()]
  await anEvent({ startsAt: new Date(0), status: 'cancelled' })
  expect((await getNextEventAcceptingTopics())?.slug).toBe(now.slug)
  await db().board.create({
    data: { id: now.id, votesEach: 3, votesHidden: true, earlyVoting: false, phase: 'discussing' },
  })
  expect((await getNextEventAcceptingTopics())?.slug).toBe(next.slug)
})
