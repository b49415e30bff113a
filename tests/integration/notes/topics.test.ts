import { describe, expect, it } from 'vitest'
import { getNotes, getNotesWithResolvedLinks } from '#domains/notes/queries'
import { getPastMeetingsPage } from '#domains/notes/queries-list'
import { getTopic } from '#domains/notes/topics/queries'
import { getNotesForApi, getTopicForApi, listNotesForApi, listTopicsForApi } from '#domains/notes/topics/queries-api'
import { getLinkedLibraryItems } from '#domains/resources/mentions/queries'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { toPlainText } from '#lib/markdown/plain-text'
import { linksIn } from '#lib/markdown/wiki'
import { aPage, aPaper, notesOn, rewrite } from '#tests/integration/support/mentions'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

const url = 'https://example.org/tail'
const topicAt = (eventSlug: string, slug: string) => getTopic({ eventSlug, slug })
const unpublish = ({ id }: { id: string }) => db().notes.update({ where: { eventId: id }, data: { status: 'draft' } })

describe('the page of a topic', () => {
  it('shows its part of the notes, and what it links to in the library', async () => {
    await Promise.all([aPaper('Tail', url), aPage('Clocks')])
    await notesOn('2026-04-09', `## Raft\n\nLogs\n\n## Latency\n\n[[Clocks]], [[none]], ${url}\n\n## Paxos`)
    const topic = await topicAt('2026-04-09', 'latency')
    expect(topic).toMatchObject({ day: '2026-04-09', library: [{ title: 'Clocks' }, { title: 'Tail' }] })
    expect(topic && toPlainText(topic.tree, 'https://example.org')).toBe(
      `Clocks (https://example.org/resources/clocks), none, Tail (${url})`,
    )
  })

  it('leads to the notes for a footnote', async () => {
    await notesOn('2026-04-09', '## Raft\n\nLogs[^1]\n\n[^1]: Long ones')
    const topic = await topicAt('2026-04-09', 'raft')
    expect(topic && linksIn(topic.tree)).toMatchObject([
      { properties: { href: '/notes/2026-04-09#user-content-fn-1' } },
    ])
  })

  it('is found at its former address after it and its event were renamed', async () => {
    const event = await notesOn('2026-04-09', '## Ben’s outage\n\nThe pager rang.')
    const before = await topicAt(event.slug, 'bens-outage')
    await rewrite(event, '## First\n\n## An outage\n\nThe pager rang.')
    await db().event.update({
      where: { id: event.id },
      data: { slug: 'april', formerSlugs: { create: { slug: event.slug } } },
    })
    const after = await topicAt(event.slug, 'bens-outage')
    expect(after).toMatchObject({ id: before?.id, slug: 'an-outage', event: { slug: 'april' } })
    expect(JSON.stringify(after)).not.toMatch(/ben/i)
  })

  it('lists earlier and later discussions of its subject, nearest first', async () => {
    await notesOn('2026-01-08', '## What about tail latencies?\n\n## Latency budgets')
    await notesOn('2026-02-12', '## Hedging against tail latency in Go')
    await notesOn('2026-04-09', '## Tail latency\n\n## Tail latency (continued)\n\n## Go')
    await notesOn('2026-05-14', '## Tail latency, part 2')
    await unpublish(await notesOn('2026-06-11', '## Tail latency'))
    const titles = async (day: string, slug: string) => {
      const topic = await topicAt(day, slug)
      return [topic?.earlier, topic?.later].map((side) => side?.map(({ title }) => title))
    }
    expect(await titles('2026-04-09', 'tail-latency')).toEqual([
      ['Hedging against tail latency in Go', 'What about tail latencies?'],
      ['Tail latency, part 2'],
    ])
    expect((await titles('2026-02-12', 'hedging-against-tail-latency-in-go'))[0]).toEqual([
      'What about tail latencies?',
    ])
    expect(await titles('2026-04-09', 'go')).toEqual([[], []])
  })

  it('leaves out a discussion that a moderator has hidden since', async () => {
    const { id: boardId } = await notesOn('2026-01-08', '## Raft')
    await notesOn('2026-04-09', '## Raft in production')
    expect((await topicAt('2026-04-09', 'raft-in-production'))?.earlier).toHaveLength(1)
    const [authorId, at] = [newId(), new Date()]
    await db().board.create({ data: { id: boardId, votesEach: 3, votesHidden: true, earlyVoting: false } })
    await db().participant.create({ data: { boardId, id: authorId, name: 'Ana', joinedAt: at } })
    const said = { title: 'Raft', details: '', hidden: true }
    await db().topic.create({ data: { boardId, id: newId(), authorId, position: 1, proposedAt: at, ...said } })
    expect((await topicAt('2026-04-09', 'raft-in-production'))?.earlier).toEqual([])
  })

  it('lists what links to it, by title or address', async () => {
    await notesOn('2026-03-12', '## Raft\n\nSee [[Raft]].')
    await notesOn('2026-04-09', '## Raft\n\n## Paxos\n\nUnlike [[raft]].')
    await aPage('Consensus', '[April](/notes/2026-04-09/raft)')
    expect((await topicAt('2026-03-12', 'raft'))?.backlinks.items).toMatchObject([
      { title: 'Paxos', said: 'Unlike raft.' },
    ])
    expect((await topicAt('2026-04-09', 'raft'))?.backlinks.items).toMatchObject([{ title: 'Consensus' }])
  })

  it('keeps what links to it and to its notes after its event was renamed', async () => {
    const { id, slug } = await notesOn('2026-04-09', '## Raft')
    await aPage('Consensus', `[April](/notes/${slug}/raft)`)
    await aPage('By address', `[April](/notes/${slug})`)
    await aPage('By name', `[[${slug}]]`)
    await db().event.update({ where: { id }, data: { slug: 'april', formerSlugs: { create: { slug } } } })
    const notes = await getNotesWithResolvedLinks((await getNotes(visitor, 'april')) ?? expect.unreachable())
    const titles = [await topicAt('april', 'raft'), notes].map((page) =>
      page?.backlinks.items.map(({ title }) => title).sort(),
    )
    expect(titles).toEqual([['Consensus'], ['By address', 'By name']])
  })
})

describe('the page of notes', () => {
  it('knows the links that lead to the library, in any spelling, but not to a draft', async () => {
    const [, , draft] = await Promise.all([aPaper('Tail', url), aPage('Clocks'), aPage('Secret')])
    await db().entry.update({ where: { id: draft.id }, data: { status: 'draft' } })
    const links = `${url}/#p99, [[Tail]], [[Clocks#Drift]], [a](/resources/secret), https://example.org/other`
    const { slug } = await notesOn('2026-04-09', links)
    const { tree } = await getNotesWithResolvedLinks((await getNotes(visitor, slug)) ?? expect.unreachable())
    const known = await getLinkedLibraryItems(tree)
    expect(Object.fromEntries([...known].map(([href, { title }]) => [href, title]))).toEqual({
      [`${url}/#p99`]: 'Tail',
      '/resources/item/tail': 'Tail',
      '/resources/clocks#s-drift': 'Clocks',
    })
  })

  it('is listed with its first photo and its cover', async () => {
    const [{ id }] = [await notesOn('2026-04-09', '## Raft'), await notesOn('2026-03-12', '## Paxos')]
    const photos = ['First', 'Second'].map((alt) => ({ url: `/pictures/${newId()}`, alt, width: 4, height: 3 }))
    await db().notes.update({ where: { eventId: id }, data: { photos } })
    expect((await getPastMeetingsPage(1)).meetings).toMatchObject([
      { details: { photo: photos[0] }, covered: { title: 'Chat of 2026-04-09' } },
      { details: { photo: null }, covered: { title: 'Chat of 2026-03-12', cover: null } },
    ])
  })

  async function headings(olga: Actor, slug: string) {
    const notes = await getNotes(olga, slug)
    const { tree } = await getNotesWithResolvedLinks(notes ?? expect.unreachable())
    return tree.children.flatMap((node) =>
      node.type === 'element' ? [[node.properties.id, ...linksIn(node).map(({ properties }) => properties.href)]] : [],
    )
  }

  it('gives each heading an id, and links topics to their pages once published', async () => {
    const event = await notesOn('2026-04-09', `## Raft\n\n### Links\n\n## [Tail](${url})\n\n### Links`)
    const olga = await aMember('Olga', 'organizer')
    expect(await headings(olga, event.slug)).toEqual([
      ['s-raft', '/notes/2026-04-09/raft'],
      ['h-links'],
      ['s-tail', url, '/notes/2026-04-09/tail'],
      ['h-links-1'],
    ])
    await unpublish(event)
    expect((await headings(olga, event.slug))[0]).toEqual(['s-raft'])
  })
})

describe('the API', () => {
  it('gives published notes and their topics, and nothing of drafts', async () => {
    await aPaper('Tail', url)
    const markdown = `## Latency\n\n### Takeaways\n\n- Hedge\n\n### Links\n\n- [Paper](${url})`
    const event = await notesOn('2026-04-09', markdown)
    const { topics } = await listTopicsForApi(1)
    const id = topics[0]?.id ?? ''
    expect(topics).toMatchObject([{ title: 'Latency', url: '/notes/2026-04-09/latency', date: '2026-04-09' }])
    expect(await listNotesForApi(1)).toMatchObject({ notes: [{ topics: [{ id }] }] })
    expect(valued(await getNotesForApi(event.slug))).toMatchObject({ markdown })
    expect(valued(await getTopicForApi(id))).toMatchObject({
      takeaways: ['Hedge'],
      links: [{ label: 'Paper', url }],
      library: [{ url: '/resources/item/tail' }],
    })

    await unpublish(event)
    expect([await listTopicsForApi(1), await listNotesForApi(1)]).toEqual([{ topics: [] }, { notes: [] }])
    expect(codeOf(await getNotesForApi(event.slug))).toBe('no-notes')
    expect(codeOf(await getTopicForApi(id))).toBe('no-such-topic')
    expect(await topicAt(event.slug, 'latency')).toBeNull()
  })

  it('gives topics in pages', async () => {
    await notesOn('2026-04-09', Array.from({ length: 201 }, (_, at) => `## T${at}`).join('\n\n'))
    expect((await listTopicsForApi(1)).next).toBe(2)
    expect(await listTopicsForApi(2)).toEqual({ topics: [expect.objectContaining({ title: 'T200' })] })
  })

  it('leaves out comments that an earlier release hid', async () => {
    const event = await notesOn('2026-04-09', 'Said.')
    await db().notes.updateMany({ data: { markdown: 'Said.<!-- by Ben -->' } })
    expect(valued(await getNotesForApi(event.slug)).markdown).toBe('Said.')
  })
})
