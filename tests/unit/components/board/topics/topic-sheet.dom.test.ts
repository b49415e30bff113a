import { expect, it } from 'vitest'
import { act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import { openBoard } from '#tests/unit/components/board/support/open-board'
import {
  click,
  field,
  find,
  focused,
  nameOf,
  names,
  press,
  send,
  text,
  texts,
  unfold,
} from '#tests/unit/components/board/support/page'

const titles = (list: string) => texts(`[data-home~="list-${list}"] .topic-title`)

it('puts a discussed topic back on the list, where it gets a new title', async () => {
  const { site } = await openBoard('mo', discussingTea())
  await site.moderate({ type: 'next-topic', topicId: 'naps' })
  await site.moderate({ type: 'add-line', topicId: 'tea', kind: 'note', text: 'Green wins' })

  await unfold('Discussed · 1')
  await click(find('details button', 'More for Tea'))
  await press('Back to the list')
  expect(titles('open')).toEqual(['Tea'])
  expect(text()).not.toContain('Discussed · 1')

  await press('More for Tea', 'Edit title')
  await send('Title', 'Green tea')
  expect(titles('open')).toEqual(['Green tea'])
})

it('hides a topic from everyone but its author and the moderators, and restores it', async () => {
  const { reload } = await openBoard('mo', withTopics())
  await press('More for Tea', 'Hide Tea')
  expect(titles('open')).toEqual(['Tea', 'Naps'])

  await reload('ana')
  expect(text()).toContain('A moderator hid this. Only you and the moderators can see it: Tea')

  await reload(null)
  expect(titles('open')).toEqual(['Hidden by a moderator', 'Naps'])
  expect(document.body.innerHTML).not.toMatch(/\bTea\b/)

  await reload('mo')
  await press('More for Tea', 'Restore Tea')
  expect(nameOf(focused())).toBe('More for Tea')

  await reload(null)
  expect(titles('open')).toEqual(['Tea', 'Naps'])
})

it('hides a topic on a closed board', async () => {
  const { site, reload } = await openBoard('mo', withTopics())
  await site.moderate({ type: 'set-phase', phase: 'closed' })
  await unfold('All topics and notes')
  await press('More for Tea', 'Hide Tea')

  await reload(null)
  await unfold('All topics and notes')
  expect(text()).toContain('This board is closed.')
  expect(texts('h3')).toContain('Hidden by a moderator')
  expect(document.body.innerHTML).not.toMatch(/\bTea\b/)
})

it('shows an offer to introduce a topic before it is saved, and leaves the topic to others once it is withdrawn', async () => {
  const board = act(withTopics(), by('ana'), { type: 'propose', title: 'Cups', details: '', anonymous: true })
  const { site, reload } = await openBoard('ana', board)
  const resume = site.hold('commands')
  await press('More for Cups', 'Introduce Cups')
  expect(text('.topics')).toContain('you’ll introduce it')
  await resume()

  await reload('mo')
  expect(text()).toContain('Ana will introduce it')
  await press('More for Cups')
  expect(names()).not.toContain('Introduce Cups')

  await reload('ana')
  await press('More for Cups', 'Don’t introduce Cups')

  await reload('mo')
  await site.moderate({ type: 'set-phase', phase: 'discussing' })
  await press('More for Cups', 'Introduce Cups', 'More for Cups', 'Start discussing Cups')

  await reload('ana')
  expect(text()).toContain('introduced by Mo')
})

it('merges a topic into another, which gets its votes and the focus', async () => {
  const { site, reload } = await openBoard('mo', withTopics())
  await site.act('ana', { type: 'vote', topicId: 'naps' })
  await site.act('bo', { type: 'vote', topicId: 'tea' })
  await site.moderate({ type: 'set-phase', phase: 'discussing' })
  expect(text()).not.toContain('1 vote by a guest')

  await click(find('[data-home~="list-open"] button', 'More for Naps'))
  expect(text('dialog')).toContain('1 vote by a guest')
  await press('Merge Naps with another topic')
  await click(field(/^Tea/))
  await press('Merge')
  expect(focused().id).toBe('topic-tea')

  await reload('ana')
  expect(text('[aria-label="Merged into this topic"]')).toContain('Naps')
  expect(names('[role=img]')).toContainEqual(expect.stringMatching(/^2 votes, .*yours/))
})

it('parks a topic', async () => {
  const { reload } = await openBoard('mo', withTopics())
  await press('More for Naps', 'Park Naps')

  await reload('ana')
  expect([titles('open'), titles('parked')]).toEqual([['Tea'], ['Naps']])
})
