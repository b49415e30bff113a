import { expect, it } from 'vitest'
import { act, by, eventTomorrow, withTopics } from '#tests/unit/board/boards'
import { openBoard, topicLabel } from '#tests/unit/components/board/support/open-board'
import {
  dialog,
  field,
  fill,
  focused,
  nameOf,
  names,
  press,
  text,
  texts,
  type,
} from '#tests/unit/components/board/support/page'

it.each(['collecting', 'voting'] as const)('asks for the name on the way to a first topic, while %s', async (phase) => {
  const board = phase === 'voting' ? act(withTopics(), by('mo'), { type: 'set-phase', phase }) : withTopics()
  const { site } = await openBoard(null, board, { hash: '#propose' })
  expect(focused()).toBe(field(topicLabel))

  await type('Biscuits\n')
  expect(nameOf(dialog() as Element)).toBe('Join to take part')
  await fill('Your name', 'Vera')
  await press('Join')

  expect(site.board.participants.get(site.who ?? '')?.name).toBe('Vera')
  expect(texts('.topic').at(-1)).toMatch(/Biscuits.*Your topic/)
  expect(dialog()).toBeNull()
})

it('asks for the name on the way to a first vote before the event', async () => {
  await openBoard(null, withTopics(), { event: eventTomorrow })
  await press('Vote for Tea')
  expect(nameOf(dialog() as Element)).toBe('Add your name to vote')

  await fill('Your name', 'Vera')
  await press('Vote')

  expect(names()).toContain('Voted. Take back your vote for Tea')
})

it('says “You’re here as” only until the next phase, and always in People', async () => {
  const { site, reload } = await openBoard('bo', withTopics(), {
    viewer: { member: null, seat: { name: 'Bo', state: 'admitted' } },
  })
  expect(text()).toContain('You’re here as Bo.')
  await site.moderate({ type: 'set-phase', phase: 'voting' })
  expect(text()).not.toContain('You’re here as')

  await site.moderate({ type: 'set-phase', phase: 'discussing' })
  await site.moderate({ type: 'start-topic', topicId: 'tea' })
  await reload()
  expect(names()).toContain('Raise hand')
  expect(text()).not.toContain('You’re here as')

  await press(/^People on this board/)
  expect(text('dialog')).toContain('You’re here as Bo.')
  expect(names()).toContain('I’m someone else')
})
