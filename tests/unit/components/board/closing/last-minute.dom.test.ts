import { expect, it, vi } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { aBoard, act, by, discussingTea, withTopics } from '#tests/unit/board/boards'
import { notSaved, openBoard, topicLabel } from '#tests/unit/components/board/support/open-board'
import {
  click,
  dialog,
  field,
  fill,
  find,
  focused,
  names,
  press,
  pressKey,
  send,
  text,
  texts,
  type,
} from '#tests/unit/components/board/support/page'
import { wait } from '#tests/unit/components/board/support/pass'
import { aStorage } from '#tests/unit/components/board/support/tab-storage'

const close = { type: 'set-phase', phase: 'closed' } as const
const voting = (board: Board = withTopics()) => act(board, by('mo'), { type: 'set-phase', phase: 'voting' })
const closeTab = () => vi.stubGlobal('sessionStorage', aStorage())

async function beginAction(words: string): Promise<void> {
  await fill('Add a note to Tea', words)
  await fill('Kind of note', 'action')
}

it('saves the notes that were on their way at the closing under their topic', async () => {
  const { site } = await openBoard('ana', discussingTea())
  const resume = site.hold('commands')
  await send('Add a note to Tea', 'Green')
  await beginAction('Buy cups')
  await press('Me', 'Add')
  await site.moderate(close)
  await resume()

  expect(site.lines).toEqual(['tea: Green', 'tea: Buy cups'])
  expect(texts('.outcomes li')).toEqual([expect.stringMatching(/Action · Tea.*Buy cups Ana/)])
  expect(notSaved()).toEqual([])
})

it('lets someone go on typing an action through the closing, and send it', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await beginAction('Buy c')
  await press('Me')
  await click(field('Add a note to Tea'))

  await site.moderate(close)
  expect(focused()).toBe(field('Add a note to Tea'))
  await type('ups\n')

  expect([...site.board.lines.values()]).toMatchObject([{ kind: 'action', text: 'Buy cups', ownerId: 'ana' }])
  expect(text()).toContain('Your note is saved under “Tea”.')
  expect(notSaved()).toEqual([])
})

it('has a begun note in its field after a reload of the closed board', async () => {
  const { site, reload } = await openBoard('ana', discussingTea())
  await fill('Add a note to Tea', 'Green')
  await site.moderate(close)
  await reload()

  expect(field('Add a note to Tea').value).toBe('Green')
  await press('Discard')
  expect([names('.line-form textarea'), notSaved(), site.lines]).toEqual([[], [], []])
})

it('sends a note to the topic that its own was merged into', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await fill('Add a note to Tea', 'Green')
  await site.moderate({ type: 'park-topic', topicId: 'tea' })
  await site.moderate({ type: 'unpark-topic', topicId: 'tea' })
  await site.moderate({ type: 'merge-topics', topicId: 'tea', intoId: 'naps' })
  await site.moderate({ type: 'start-topic', topicId: 'naps' })

  expect(notSaved()).toEqual([])
  await click(field('Add a note to Naps'))
  await pressKey('Enter')
  expect(site.lines).toEqual(['naps: Green'])
})

it('offline, closes the dialog of a new topic, which shows as waiting', async () => {
  const { site } = await openBoard('ana', discussingTea())
  site.isOffline = true
  await press(/^Propose/)
  await send(topicLabel, 'Biscuits')

  expect(dialog()).toBeNull()
  expect(texts('.topic').at(-1)).toMatch(/Biscuits.*waiting to be sent/)

  await press('Menu')
  site.isOffline = false
  await wait(20_000)
  expect([...site.board.topics.values()].map(({ title }) => title)).toEqual(['Tea', 'Naps', 'Biscuits'])
  expect(dialog()).not.toBeNull()
})

it('sends a vote from a tab that was closed offline, once, but no moderator’s command', async () => {
  const { site, reload } = await openBoard('mo', voting(withTopics(aBoard({ stacking: true }))))
  site.isOffline = true
  await press('Vote for Tea', /^Start discussion|^Start the discussion/)

  closeTab()
  site.isOffline = false
  await reload()
  await wait(20_000)
  await reload()

  expect(site.board.ballots.get('mo')).toEqual(new Map([['tea', 1]]))
  expect(site.board.phase).toBe('voting')
})

it('says at the next visit that a vote from a closed tab came too late', async () => {
  const { site, reload } = await openBoard('ana', voting())
  site.isOffline = true
  await press('Vote for Tea')

  closeTab()
  await site.moderate(close)
  site.isOffline = false
  await reload()

  expect(text('.board-refusal')).toContain('Your vote came too late, so it didn’t count.')
})

it('says that a waiting vote didn’t count if its topic is gone', async () => {
  const { site, reload } = await openBoard('ana', voting())
  site.isOffline = true
  await press('Vote for Tea')

  closeTab()
  await site.moderate({ type: 'remove-topic', topicId: 'tea' })
  site.isOffline = false
  await reload()

  expect(text('.board-refusal')).toContain('Your vote didn’t count. This topic is no longer on the board.')
})

it('sends the last rating of a closed tab, and only as the one who gave it', async () => {
  const { site, reload } = await openBoard('ana', discussingTea())
  await site.moderate(close)
  site.isOffline = true
  for (const label of [/2 of 5/, /4 of 5/]) await click(field(label))
  const ratings = () => ['ana', 'bo'].map((id) => site.board.participants.get(id)?.rating)

  closeTab()
  site.isOffline = false
  await reload('bo')
  expect(ratings()).toEqual([null, null])

  await reload('ana')
  expect(ratings()).toEqual([4, null])
})

it('gives back the vote on a topic that a moderator hides', async () => {
  const { site } = await openBoard('ana', voting(withTopics(aBoard({ votesEach: 1 }))))
  await press('Vote for Tea')
  await site.moderate({ type: 'hide', what: 'topic', targetId: 'tea' })

  expect(text('.board-bar')).toContain('1 vote left')
  expect(names('.vote')).toEqual(['Vote for Naps'])
  expect(site.board.participants.get('ana')?.done).toBe(false)
})

it('asks who will do an action, and shows that person on its card, never its writer', async () => {
  await openBoard('ana', discussingTea())
  await beginAction('Buy cups')
  expect(field('Who will do it?').value).toBe('')
  await press('Add')
  await beginAction('Boil water')
  await fill('Who will do it?', 'bo')
  await press('Add')

  expect(texts('.stage-notes .line')).toEqual(['Action Boil water Bo', 'Action Buy cups No owner yet'])
})

it('lets the writer of an action without an owner take it on after the closing', async () => {
  const { site } = await openBoard('ana', discussingTea())
  await beginAction('Buy cups')
  await press('Add')
  await site.moderate(close)

  await click(find('.outcomes button'))
  await press(/^Edit/, 'Me', 'Save')

  expect(texts('.outcomes li')).toEqual([expect.stringMatching(/Buy cups Ana/)])
  expect(site.received).toEqual(['add-line', 'edit-line'])
})

it.each([
  ['a visitor, who sees no names', null, {}],
  ['its writer under the Chatham House Rule', 'ana', { chathamHouse: true }],
] as const)('doesn’t tell %s that an action has no owner', async (_, who, settings) => {
  const action = { type: 'add-line', topicId: 'tea', kind: 'action', text: 'Buy cups', ownerId: 'bo' } as const
  await openBoard(who, act(discussingTea(withTopics(aBoard(settings))), by('ana'), action))

  expect(texts('.stage-notes .line')).toEqual(['Action Buy cups'])
})
