import { describe, expect, it } from 'vitest'
import type { Board, Settings } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, withTopics } from '#tests/unit/board/boards'

const [ana, mo] = [by('ana'), by('mo')]
const vote = (board: Board, topicId: string) => act(board, ana, { type: 'vote', topicId })
const hide = (board: Board) => act(board, mo, { type: 'hide', what: 'topic', targetId: 'tea' })
const restore = (board: Board) => act(board, mo, { type: 'restore', what: 'topic', targetId: 'tea' })
const undo = (board: Board) => act(board, mo, { type: 'undo', actId: viewBoard(board, 'moderator').undoable ?? '' })
const own = (board: Board) => privateViewOfParticipant(board, 'ana', false)

function voting(settings: Partial<Settings>): Board {
  return act(withTopics(aBoard(settings)), mo, { type: 'set-phase', phase: 'voting' })
}

it('a vote on a hidden topic can be used elsewhere, once', () => {
  const hidden = hide(vote(voting({ votesEach: 1, stacking: true }), 'tea'))
  expect(own(hidden)?.votesLeft).toBe(1)

  expect(own(vote(hidden, 'naps'))).toMatchObject({ votes: ['naps'], votesLeft: 0 })
  expect(answer(vote(hidden, 'naps'), ana, { type: 'vote', topicId: 'naps' })).toBe('no-votes-left')
})

describe.each([
  ['Restore', restore],
  ['Undo', undo],
])('%s', (_, bringBack) => {
  const hidden = hide(vote(vote(voting({ votesEach: 3, stacking: true }), 'tea'), 'tea'))

  it('brings back all votes if the voter had enough others', () => {
    expect(own(bringBack(vote(hidden, 'naps')))).toMatchObject({ votes: ['tea', 'tea', 'naps'], votesLeft: 0 })
  })

  it('brings back only those that weren’t used elsewhere', () => {
    const used = vote(vote(hidden, 'naps'), 'naps')
    expect(own(bringBack(used))).toMatchObject({ votes: ['tea', 'naps', 'naps'], votesLeft: 0 })
  })
})

it('a hidden topic that was discussed frees its vote only once', () => {
  let board = act(vote(voting({ votesEach: 1 }), 'tea'), mo, { type: 'set-phase', phase: 'discussing' })
  board = act(act(board, mo, { type: 'start-topic', topicId: 'tea' }), mo, { type: 'finish-topic' })

  expect(own(hide(board))?.votesLeft).toBe(1)
})
