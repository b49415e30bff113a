import { describe, expect, it } from 'vitest'
import type { PendingCommand } from '#components/board/live/command-outbox.ts'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import { createBoardStore } from '#components/board/live/store.ts'
import {
  castVote,
  markDoneIfNoVotesLeft,
  takeVoteBack,
  updateDoneAfterTopicsChanged,
} from '#components/board/voting/use-voting.ts'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, by, noon, withTopics } from '#tests/unit/board/boards'

/** Ana's browser. Her commands show immediately, and `sent` lists them. */
function hands(board: Board, answers: boolean[] = []) {
  const first = { view: viewBoard(board, 'participant'), me: privateViewOfParticipant(board, 'ana', false), present: 1 }
  const store = createBoardStore(first, { member: null, going: false, moderator: false }, () => noon)
  const pending: PendingCommand[] = []
  const run = (order: CommandDraft, place: string) => {
    const command = { id: `c${pending.length}`, ...order } as PendingCommand['command']
    pending.push({ command, place, state: 'waiting', version: null })
    store.setPending([...pending], false)
    if (answers.shift() ?? true) return Promise.resolve({ ok: true as const })
    pending.pop()
    store.setPending([...pending], false)
    return Promise.resolve({ ok: false as const, refusal: { code: 'not-open', message: 'It was parked.' } })
  }
  const sent = () => pending.map(({ command }) => (command.type === 'set-done' ? `done ${command.done}` : command.type))
  return { live: { run, store }, sent }
}

const voting = act(withTopics(aBoard({ votesEach: 2 })), by('mo'), { type: 'set-phase', phase: 'voting' })

it('marks people as done with their last vote, and no longer once they take one back', async () => {
  const { live, sent } = hands(voting)
  await castVote(live, 'tea')
  expect(sent()).toEqual(['vote'])
  await castVote(live, 'naps')
  expect(sent()).toEqual(['vote', 'vote', 'done true'])
  takeVoteBack(live, 'tea')
  expect(sent().slice(3)).toEqual(['unvote', 'done false'])
})

it('marks people as done who used all their votes before voting started, and no one else', () => {
  const sentAfter = (...topics: string[]) => {
    const early = topics.reduce(
      (board, topicId) => act(board, by('ana'), { type: 'vote', topicId }),
      withTopics(aBoard({ votesEach: 2 })),
    )
    const { live, sent } = hands(act(early, by('mo'), { type: 'set-phase', phase: 'voting' }))
    for (const _twice of [1, 2]) markDoneIfNoVotesLeft(live)
    return sent()
  }
  expect(sentAfter('tea', 'naps')).toEqual(['done true'])
  expect(sentAfter('tea')).toEqual([])
})

describe('with more votes than topics', () => {
  const votingWith = (settings: Parameters<typeof aBoard>[0] = {}) =>
    act(withTopics(aBoard(settings)), by('mo'), { type: 'set-phase', phase: 'voting' })
  const afterVotes = (board: Board, ...topics: string[]) =>
    topics.reduce((before, topicId) => act(before, by('ana'), { type: 'vote', topicId }), board)

  function sentAfterChange(board: Board, couldVote: boolean): string[] {
    const { live, sent } = hands(board)
    updateDoneAfterTopicsChanged(live, couldVote)
    return sent()
  }

  it.each([
    ['every topic has their vote', afterVotes(votingWith(), 'tea')],
    ['the other topic is their own', votingWith({ selfVotes: false })],
    ['the other topic is parked', act(votingWith(), by('mo'), { type: 'park-topic', topicId: 'tea' })],
  ])('marks people as done once %s', async (_, board) => {
    const { live, sent } = hands(board)
    await castVote(live, 'naps')
    expect(sent()).toEqual(['vote', 'done true'])
    expect(live.store.get().news.text).toBe('Voted. No votes left.')
  })

  it('waits for people who can put another vote on a topic', async () => {
    const { live, sent } = hands(afterVotes(votingWith({ stacking: true }), 'tea'))
    await castVote(live, 'naps')
    expect(sent()).toEqual(['vote'])
  })

  it('waits for people again after a new topic, unless they had chosen to stop', () => {
    const done = act(afterVotes(votingWith(), 'tea', 'naps'), by('ana'), { type: 'set-done', done: true })
    const more = act(done, by('bo'), { type: 'propose', id: 'cups', title: 'Cups', details: '' })
    expect(sentAfterChange(more, false)).toEqual(['done false'])
    expect(sentAfterChange(more, true)).toEqual([])
  })

  it('marks people as done when their last choice is parked, but no one on an empty board', () => {
    const parked = act(afterVotes(votingWith(), 'tea'), by('mo'), { type: 'park-topic', topicId: 'naps' })
    expect(sentAfterChange(parked, true)).toEqual(['done true'])
    expect(sentAfterChange(act(aBoard(), by('mo'), { type: 'set-phase', phase: 'voting' }), false)).toEqual([])
  })
})

it('sends nothing if no vote was left, nor before the meeting', async () => {
  const spent = act(act(voting, by('ana'), { type: 'vote', topicId: 'tea' }), by('ana'), {
    type: 'vote',
    topicId: 'naps',
  })
  const late = hands(spent, [false])
  await castVote(late.live, 'tea')
  expect(late.sent()).toEqual([])
  const early = hands(withTopics(aBoard({ votesEach: 1 })))
  await castVote(early.live, 'tea')
  expect(early.sent()).toEqual(['vote'])
})

it('sends nothing if the last vote was refused, or taken back before it was saved', async () => {
  const refused = hands(voting, [true, false])
  await castVote(refused.live, 'tea')
  await castVote(refused.live, 'naps')
  expect(refused.sent()).toEqual(['vote'])
  const { live, sent } = hands(voting)
  await castVote(live, 'tea')
  const last = castVote(live, 'naps')
  takeVoteBack(live, 'naps')
  await last
  expect(sent()).toEqual(['vote', 'vote', 'unvote'])
})

it('announces a saved vote, and one that was taken back, with the votes left', async () => {
  const { live } = hands(voting, [false])
  await castVote(live, 'tea')
  expect(live.store.get().news.text).toBe('')
  await castVote(live, 'tea')
  expect(live.store.get().news).toMatchObject({ kind: 'own', text: 'Voted. 1 vote left.' })
  takeVoteBack(live, 'tea')
  await expect.poll(() => live.store.get().news.text).toBe('Vote taken back. 2 votes left.')
})
