import { expect, it } from 'vitest'
import type { Settings } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, withTopics } from '#tests/unit/board/boards'
import { openBoard } from '#tests/unit/components/board/support/open-board'
import {
  button,
  click,
  dialog,
  field,
  fill,
  find,
  focused,
  names,
  press,
  pressKey,
  text,
  texts,
  type,
  unfold,
} from '#tests/unit/components/board/support/page'
import { pass, wait } from '#tests/unit/components/board/support/pass'

const voting = (settings: Partial<Settings> = {}) =>
  act(withTopics(aBoard(settings)), by('mo'), { type: 'set-phase', phase: 'voting' })

it('lets a moderator give everyone more votes, which they may stack', async () => {
  const { site, reload } = await openBoard('mo', withTopics())
  await press('Menu', 'Settings…')
  await fill('Votes per person', '4')
  await unfold('More options')
  await click(field('People can put several votes on one topic'))
  await press('Save')
  expect(dialog()).toBeNull()
  expect(site.board.settings).toMatchObject({ votesEach: 4, stacking: true })

  await reload('ana')
  expect(text('.board-bar')).toContain('4 votes left')
})

it('refuses fewer votes than someone has used, at that field', async () => {
  const { site } = await openBoard('mo', voting())
  for (const topicId of ['tea', 'naps']) await site.act('ana', { type: 'vote', topicId })

  await press('Menu', 'Settings…')
  await fill('Votes per person', '1')
  await press('Save')

  expect(field('Votes per person').getAttribute('aria-invalid')).toBe('true')
  expect(focused()).toBe(field('Votes per person'))
  expect(text('dialog')).toContain('Someone has used more votes than that.')
})

it('gives votes back when a moderator resets them, and still shows the earlier ones', async () => {
  const { site, reload } = await openBoard('mo', withTopics(aBoard({ votesHidden: false })))
  await site.act('ana', { type: 'vote', topicId: 'naps' })
  expect(names('[role=img]')).toContain('1 vote')

  await press('Menu', 'Reset votes…', 'Reset votes', 'Start voting')

  await reload('ana')
  expect(text()).toContain('1 earlier vote')
  expect(text('.board-bar')).toContain('2 votes left')
})

it('sets a timer for the vote, and returns the focus to Menu', async () => {
  const { reload } = await openBoard('mo', voting())
  await press('Menu', 'Set a timer…')
  expect(focused()).toBe(find('h2', 'Set a timer'))

  await press('2 min')
  expect(focused()).toBe(button('Menu'))

  await reload('ana')
  expect(texts('.board-bar .time-left')).toHaveLength(1)
})

it('lets someone stack votes, take one back and finish, by keyboard', async () => {
  const { reload } = await openBoard('ana', voting({ votesEach: 4, stacking: true }))
  await pass(() => find('#list-open').focus())

  await type('jvv')
  expect(names()).toContain('Take back one of your 2 votes for Tea')
  await pressKey('v')
  expect(text('.board-bar')).toContain('1 vote left')
  await pressKey('V', { shift: true })
  expect(text('.board-bar')).toContain('2 votes left')
  await pressKey('d')

  await reload('mo')
  expect(text()).toContain('1 of 3 done')
})

it('takes paper votes from a moderator', async () => {
  await openBoard('mo', voting())

  await press('Menu', 'Enter paper votes…', 'Add a vote for Naps', 'Add a person')
  expect(find('output', 'People voting on paper').textContent).toBe('2')
  await press('Save')

  expect(text()).toContain('1 on paper')
})

it('leaves I’m done on if it is pressed after the last vote', async () => {
  await openBoard('ana', voting({ votesEach: 1 }))
  await press('Vote for Naps')
  expect(button('I’m done').getAttribute('aria-pressed')).toBe('true')

  await press('I’m done')
  expect(button('I’m done').getAttribute('aria-pressed')).toBe('true')
})

it('counts someone as done while they can cast no vote, as votes and topics come and go', async () => {
  const { site } = await openBoard('ana', withTopics())
  const doneCount = () => viewBoard(site.board, 'moderator').done
  await press('Vote for Tea', 'Vote for Naps')
  await site.moderate({ type: 'set-phase', phase: 'voting' })
  await wait(1_000)
  expect(doneCount()).toBe(1)

  // A new topic gives Ana a use for her third vote.
  const topicId = await site.moderate({ type: 'propose', title: 'Cups', details: '' })
  await wait(1_000)
  expect(doneCount()).toBe(0)

  await site.moderate({ type: 'park-topic', topicId })
  await wait(1_000)
  expect(doneCount()).toBe(1)

  await press('Take back your vote for Tea')
  await wait(1_000)
  expect(doneCount()).toBe(0)
})

it('shows someone on the closed board where their votes went', async () => {
  const { site } = await openBoard('ana', voting({ stacking: true }))
  for (const _vote of [1, 2]) await site.act('ana', { type: 'vote', topicId: 'tea' })
  await site.moderate({ type: 'set-phase', phase: 'discussing' })
  await site.moderate({ type: 'merge-topics', topicId: 'tea', intoId: 'naps' })

  await site.moderate({ type: 'set-phase', phase: 'closed' })

  expect(text()).toContain('Your votes: 2')
  expect(texts('.receipt li')).toEqual(['Naps 2 votes'])
})
