import fc from 'fast-check'
import { expect, it } from 'vitest'
import { TopicCard } from '#components/board/topics/card.tsx'
import { TopicList } from '#components/board/topics/list.tsx'
import { type Move, moveTopicCommandOf, openTopicIds } from '#components/board/topics/reorder-topics.ts'
import { TopicDragHandle } from '#components/board/topics/topic-drag-handle.tsx'
import type { BoardCommand } from '#lib/board/model/schema'
import type { Board } from '#lib/board/model/state'
import { applyPendingCommands } from '#lib/board/view/optimistic-updates'
import { privateViewOfParticipant, viewBoard } from '#lib/board/view/view'
import { aBoard, act, by, noon, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from './cards.ts'

const more = ['cats', 'dogs', 'emus'].reduce(
  (board, id) => act(board, by('bo'), { type: 'propose', id, title: id, details: '' }),
  withTopics(),
)
const ids = (board: Board) => openTopicIds(viewBoard(board, 'moderator'))
const moved = (board: Board, topicId: string, move: Move) => {
  const found = moveTopicCommandOf(ids(board), topicId, move)
  return found ? ids(act(board, by('mo'), found.command)) : null
}

it('moves a topic by one place, to the top or to the end, and not beyond', () => {
  expect(moved(more, 'cats', 'up')).toEqual(['tea', 'cats', 'naps', 'dogs', 'emus'])
  expect(moved(more, 'cats', 'down')).toEqual(['tea', 'naps', 'dogs', 'cats', 'emus'])
  expect(moved(more, 'emus', 'top')).toEqual(['emus', 'tea', 'naps', 'cats', 'dogs'])
  expect(moved(more, 'tea', 'end')).toEqual(['naps', 'cats', 'dogs', 'emus', 'tea'])
  for (const move of ['up', 'top'] as const) expect(moved(more, 'tea', move)).toBeNull()
  expect(moved(more, 'emus', 'down')).toBeNull()
  expect(moveTopicCommandOf(ids(more), 'gone', 'up')).toBeNull()
})

it('puts a topic beside the one that it was dropped on, wherever that is by then', () => {
  const dropped = (board: Board, topicId: string, side: 'before' | 'after', beside: string) =>
    moved(board, topicId, { beside, side })
  expect(dropped(more, 'emus', 'before', 'naps')).toEqual(['tea', 'emus', 'naps', 'cats', 'dogs'])
  expect(dropped(more, 'tea', 'after', 'cats')).toEqual(['naps', 'cats', 'tea', 'dogs', 'emus'])
  const gone = act(more, by('mo'), { type: 'park-topic', topicId: 'tea' })
  expect(dropped(gone, 'emus', 'before', 'naps')).toEqual(['emus', 'naps', 'cats', 'dogs'])
  const turned = act(more, by('mo'), { type: 'move-topic', topicId: 'naps', beforeId: null })
  expect(dropped(turned, 'tea', 'before', 'naps')).toEqual(['cats', 'dogs', 'emus', 'tea', 'naps'])
  for (const [topicId, side, beside] of [
    ['tea', 'before', 'naps'],
    ['naps', 'after', 'tea'],
    ['emus', 'before', 'parked'],
  ] as const)
    expect(dropped(more, topicId, side, beside)).toBeNull()
})

it("announces a moved topic's place, and shows it there before the server answers", () => {
  fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(4), fc.nat(4), fc.constantFrom('before', 'after')), { maxLength: 6 }),
      (steps) => {
        let board = more
        for (const [at, to, side] of steps) {
          const topicId = ids(board)[at] ?? ''
          const found = moveTopicCommandOf(ids(board), topicId, { beside: ids(board)[to] ?? '', side })
          if (!found) continue
          const command: BoardCommand = { id: 'c', ...found.command }
          const shown = applyPendingCommands(
            viewBoard(board, 'moderator'),
            privateViewOfParticipant(board, 'mo', true),
            [command],
            noon,
          )
          board = act(board, by('mo'), found.command)
          expect(shown.view.topics).toEqual(viewBoard(board, 'moderator').topics)
          expect(ids(board).indexOf(topicId) + 1).toBe(found.place)
        }
      },
    ),
  )
})

it('shows handles to moderators only, and tells everyone that the order was made by hand', () => {
  const props = { topicId: 'tea', title: 'Tea' }
  expect(shownTo('mo', more, TopicDragHandle, props)).toContain('aria-label="Move Tea: arrow keys, or drag"')
  expect(shownTo('bo', more, TopicDragHandle, props)).toBe('')
  const list = (board: Board) => wordsOf(shownTo('bo', board, TopicList, { status: 'open', title: 'Topics' }))
  expect(list(more)).toContain('Topics 5 ')
  const placed = act(more, by('mo'), { type: 'move-topic', topicId: 'emus', beforeId: 'tea' })
  expect(list(placed)).toContain('Topics 5 · in the moderator’s order emus')
})

it('shows a parked topic separately, which moderators can bring back', () => {
  const voted = act(more, by('bo'), { type: 'vote', topicId: 'tea' })
  const parked = act(voted, by('mo'), { type: 'park-topic', topicId: 'tea' })
  const list = (who: string) => shownTo(who, parked, TopicList, { status: 'parked', title: 'Parked' })
  expect(list('mo')).toContain('aria-label="Put Tea back among the topics"')
  expect(wordsOf(list('bo'))).toMatch(/^Parked 1 Tea/)
  expect(list('bo')).toContain('aria-label="Take back your vote for Tea"')
  expect(list('ana')).not.toContain('Vote for Tea')
  expect(list('bo')).not.toContain('Back to the list')
})

it('shows what was merged into a topic, and tells people who voted for both that they got a vote back', () => {
  const voted = ['tea', 'naps'].reduce((board, topicId) => act(board, by('ana'), { type: 'vote', topicId }), more)
  const merged = act(voted, by('mo'), { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
  const card = (who: string) => wordsOf(shownTo(who, merged, TopicCard, { topicId: 'tea' }))
  const voteBack = 'You voted for both, so you got 1 vote back.'
  expect(card('ana')).toContain(`Includes Naps ${voteBack}`)
  expect(card('bo')).toContain('Includes Naps')
  expect(card('bo')).not.toContain(voteBack)
  expect(shownTo('mo', merged, TopicCard, { topicId: 'tea' })).toContain('aria-label="Unmerge Naps"')
})

it('tells people who got a vote back because the merged topic is their own', () => {
  const strict = withTopics(aBoard({ selfVotes: false }))
  const voted = act(strict, by('ana'), { type: 'vote', topicId: 'naps' })
  const merged = act(voted, by('mo'), { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
  const card = wordsOf(shownTo('ana', merged, TopicCard, { topicId: 'tea' }))
  expect(card).toContain('Includes Naps You can’t vote for your own topic here, so you got 1 vote back.')
  expect(card).not.toContain('voted for both')
})
