import { expect, it, vi } from 'vitest'
import { createBoardStore } from '#components/board/live/store.ts'
import { startFirstTopic } from '#components/board/stage/start-first-topic.ts'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { act, by, noon, withTopics } from '#tests/unit/board/boards'

const opened = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
const voting = act(opened, by('ana'), { type: 'vote', topicId: 'naps' })
const toDiscussion = { id: 'switch', type: 'set-phase', phase: 'discussing' } as const

/** A moderator's page whose switch to the discussion is saved, but whose stream still shows the voting. */
function afterPress(board: Board) {
  const first = { view: viewBoard(board, 'moderator'), me: privateViewOfParticipant(board, 'mo', true), present: 3 }
  const store = createBoardStore(first, { member: null, moderator: true, going: false }, () => noon)
  store.setPending([{ command: toDiscussion, place: 'board', state: 'saved', version: board.version + 1 }], false)

  const run = vi.fn()
  startFirstTopic({ store, run })

  function receive(next: Board): void {
    store.applySnapshot(viewBoard(next, 'moderator'))
    store.setPending([], false)
    store.announce('Any later change')
  }
  return { run, receive, discussing: act(board, by('mo'), toDiscussion) }
}

it('waits for the hidden votes, and then starts the topic with the most, once', () => {
  const { run, receive, discussing } = afterPress(voting)
  expect(run).not.toHaveBeenCalled()

  receive(discussing)
  expect(run.mock.calls).toEqual([[{ type: 'start-topic', topicId: 'naps' }, 'board']])
})

it('does nothing if another moderator has started a topic', () => {
  const { run, receive, discussing } = afterPress(voting)
  receive(act(discussing, by('mo'), { type: 'start-topic', topicId: 'tea' }))
  expect(run).not.toHaveBeenCalled()
})

it('leaves the start to the tables of a split room', () => {
  const { run, receive, discussing } = afterPress(act(voting, by('mo'), { type: 'set-tables', count: 2 }))
  receive(discussing)
  expect(run).not.toHaveBeenCalled()
})
