import { expect, it } from 'vitest'
import { viewBoard } from '#domains/board/view/view'
import { act, answer, by, discussingTea, minutes, noon, votingOnTea, withTopics } from '#tests/unit/board/boards'

const [ana, mo] = [by('ana'), by('mo')]
const voteAgain = { type: 'set-phase', id: 'again', phase: 'voting', finishTopicId: 'tea' } as const
const undo = { type: 'undo', actId: 'again' } as const

it('finishes the running topic that it names, also during a thumb vote', () => {
  for (const board of [discussingTea(), votingOnTea()]) {
    const view = viewBoard(act(board, mo, voteAgain, noon + minutes(5)), 'moderator')

    expect(view).toMatchObject({ phase: 'voting', current: null })
    expect(view.topics.find(({ id }) => id === 'tea')).toMatchObject({ status: 'discussed', spentMs: minutes(5) })
  }
})

it('is refused if it names no topic or another one, and in a split room', () => {
  const split = discussingTea(act(withTopics(), mo, { type: 'set-tables', count: 2 }))

  expect(answer(discussingTea(), mo, { type: 'set-phase', phase: 'voting' })).toBe('topic-in-progress')
  expect(answer(discussingTea(), mo, { ...voteAgain, finishTopicId: 'naps' })).toBe('moved-on')
  expect(answer(split, mo, voteAgain)).toBe('topic-in-progress')
})

it('only starts the vote if the topic has just ended', () => {
  const finished = act(discussingTea(), mo, { type: 'finish-topic' })
  expect(act(finished, mo, voteAgain).phase).toBe('voting')
})

it('is taken back by one Undo', () => {
  const before = discussingTea()
  const after = act(act(before, mo, voteAgain), mo, undo)

  expect(after).toMatchObject({ phase: 'discussing', current: before.current, topics: before.topics })
})

it('can still be undone after a browser has marked its voter as done again', () => {
  const done = { type: 'set-done', done: true } as const
  const voted = act(act(withTopics(), mo, { type: 'set-phase', phase: 'voting' }), ana, done)
  const again = act(act(discussingTea(voted), mo, voteAgain), ana, done)

  expect(act(again, mo, undo).current?.topicId).toBe('tea')
})
