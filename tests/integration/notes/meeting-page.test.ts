import { describe, expect, it } from 'vitest'
import { getNeighborMeetings } from '#domains/notes/queries-neighbors'
import { addLinksToLibraryEntries } from '#domains/notes/topics/queries-library-links'
import { getOtherDiscussions } from '#domains/notes/topics/queries-other-discussions'
import { db } from '#lib/db/client'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { linksIn } from '#lib/markdown/wiki'
import { aPaper, hideOnBoard, notesOn } from '#tests/integration/support/mentions'
import { statementsOf } from '#tests/integration/support/statements'

const treeOf = (markdown: string) => renderMarkdownOrThrow(markdown).tree
const unpublish = ({ id }: { id: string }) => db().notes.update({ where: { eventId: id }, data: { status: 'draft' } })
const hideEvent = ({ id }: { id: string }) => db().event.update({ where: { id }, data: { status: 'draft' } })

describe('what other meetings said', () => {
  async function inApril(markdown: string) {
    const { id } = await notesOn('2026-04-09', markdown)
    return () => getOtherDiscussions({ id, day: '2026-04-09' }, treeOf(markdown))
  }

  it('is the nearest discussion on each side, with its first takeaway', async () => {
    await notesOn('2026-01-08', '## Retry storms\n\nTakeaway: Too old.')
    await notesOn(
      '2026-03-12',
      '## Queues\n\nTakeaway: Other.\n\n## Retry storm\n\n- Takeaway: Add **jitter**.\n- Takeaway: Two.',
    )
    await notesOn('2026-05-14', '## Retry storms, part 2\n\nNo takeaway.\n\n## Gossip protocols')

    const read = await inApril('## Retry storms\n\n## Raft\n\n## Not reached\n\n- Gossip (2 votes)\n  > Why?')
    const { earlier, later } = await read()

    expect([...earlier]).toMatchObject([['Retry storms', { day: '2026-03-12', takeaway: 'Add jitter.' }]])
    expect([...later.keys()].sort()).toEqual(['Gossip', 'Retry storms'])
    expect(later.get('Retry storms')).toMatchObject({ title: 'Retry storms, part 2', takeaway: null })
  })

  it('never comes from a draft', async () => {
    await unpublish(await notesOn('2026-03-12', '## Raft\n\nTakeaway: Secret.'))
    await hideEvent(await notesOn('2026-05-14', '## Raft\n\nTakeaway: Secret.'))

    const read = await inApril('## Raft')
    const { earlier, later } = await read()
    expect([...earlier, ...later]).toEqual([])
  })

  it('is never a takeaway that a moderator has hidden since', async () => {
    const march = await notesOn('2026-03-12', '## Raft\n\n- Takeaway: Bo is rude.\n- Takeaway: Keep a log.')
    await hideOnBoard(march, { note: 'Bo is rude.' })

    const read = await inApril('## Raft')
    expect((await read()).earlier.get('Raft')?.takeaway).toBe('Keep a log.')
  })

  it('takes four statements for thirty topics', async () => {
    const markdown = Array.from({ length: 30 }, (_, at) => `## Shard ${1000 + at}\n\nTakeaway: ${at}`).join('\n\n')
    await notesOn('2026-03-12', markdown)

    const read = await inApril(markdown)
    expect((await read()).earlier.get('Shard 1029')?.takeaway).toBe('29')
    expect(await statementsOf(read)).toBe(4)
  })
})

it('leads from a meeting to the nearest ones with public notes, also to one that starts at the same time', async () => {
  const first = await notesOn('2026-01-08', 'Words')
  await unpublish(await notesOn('2026-02-12', 'Words'))
  await hideEvent(await notesOn('2026-03-12', 'Words'))
  const april = await notesOn('2026-04-09', 'Words')
  const parallel = await notesOn('2026-04-10', 'Words')
  await db().event.update({ where: { id: parallel.id }, data: { startsAt: new Date('2026-04-09T18:00Z') } })

  const inOrder = [first, ...[april, parallel].sort((one, other) => (one.id < other.id ? 1 : -1))]
  for (const [at, { id }] of inOrder.entries()) {
    const { previous, next } = await getNeighborMeetings(id)
    expect([previous?.slug, next?.slug]).toEqual([inOrder[at - 1]?.slug, inOrder[at + 1]?.slug])
  }
})

it('keeps a link to a resource as it was written, and adds one to its entry', async () => {
  const url = 'https://example.org/tail'
  await aPaper('Tail', url)

  const tree = treeOf(`[This](${url}#end), [that](https://example.org/other) and [ours](/resources/item/tail)`)
  const links = linksIn(await addLinksToLibraryEntries(tree))

  expect(links.map(({ properties }) => [properties.href, properties.ariaLabel])).toEqual([
    [`${url}#end`, undefined],
    ['/resources/item/tail', 'In our library: Tail'],
    ['https://example.org/other', undefined],
    ['/resources/item/tail', undefined],
  ])
})
