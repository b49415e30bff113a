import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { TopicCard } from '#components/board/topics/card.tsx'
import { ChoosingLayout } from '#components/board/topics/choosing-layout.tsx'
import { FoldedTopics } from '#components/board/topics/list.tsx'
import { type Move, moveTopicCommandOf, openTopicIds } from '#components/board/topics/reorder-topics.ts'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board } from '#domains/board/model/state'
import { applyPendingCommands } from '#domains/board/view/optimistic-updates'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, noon, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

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

it("announces a moved topic's place, and shows it there before the server answers", async () => {
  await fc.assert(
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

const sheet = (who: string, board: Board) => shownTo(who, board, TopicSheet, { topicId: 'tea' })
const page = (who: string, board: Board) => shownTo(who, board, ChoosingLayout, { idea: '', actions: null })

it('lets only moderators drag and move topics', () => {
  expect(page('mo', more)).toContain('sortable')
  expect(page('bo', more)).not.toContain('sortable')
  expect(wordsOf(sheet('mo', more))).toContain('Move to top Move up Move down')
  expect(sheet('bo', more)).not.toContain('Move')
})

it('shows a parked topic separately, which moderators can bring back', () => {
  const voted = act(more, by('bo'), { type: 'vote', topicId: 'tea' })
  const parked = act(voted, by('mo'), { type: 'park-topic', topicId: 'tea' })
  const list = (who: string) => shownTo(who, parked, FoldedTopics, { status: 'parked' as const })
  expect(sheet('mo', parked)).toContain('Back to the list')
  expect(wordsOf(list('bo'))).toMatch(/^Parked · 1 Tea/)
  expect(list('bo')).toContain('aria-label="Voted. Take back your vote for Tea"')
  expect(list('ana')).not.toContain('Vote for Tea')
  expect(sheet('bo', parked)).not.toContain('Back to the list')
})

it('shows what was merged into a topic, and tells people who voted for both that they got a vote back', () => {
  const voted = ['tea', 'naps'].reduce((board, topicId) => act(board, by('ana'), { type: 'vote', topicId }), more)
  const merged = act(voted, by('mo'), { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
  const card = (who: string) => wordsOf(shownTo(who, merged, TopicCard, { topicId: 'tea' }))
  const voteBack = 'You voted for both, so you got 1 vote back.'
  expect(card('ana')).toContain(`Includes Naps ${voteBack}`)
  expect(card('bo')).toContain('Includes Naps')
  expect(card('bo')).not.toContain(voteBack)
  expect(sheet('mo', merged)).toContain('Unmerge Naps')
})

it('tells people who got a vote back because the merged topic is their own', () => {
  const strict = withTopics(aBoard({ selfVotes: false }))
  const voted = act(strict, by('ana'), { type: 'vote', topicId: 'naps' })
  const merged = act(voted, by('mo'), { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
  const card = wordsOf(shownTo('ana', merged, TopicCard, { topicId: 'tea' }))
  expect(card).toContain('Includes Naps You can’t vote for your own topic here, so you got 1 vote back.')
  expect(card).not.toContain('voted for both')
})
