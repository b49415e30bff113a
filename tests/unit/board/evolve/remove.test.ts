import { describe, expect, it } from 'vitest'
import { type Board, votesSpent } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { act, answer, by, discussingTea, minutes, noon, site, votingOnTea, withTopics } from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const voted = act(withTopics(), ana, { type: 'vote', topicId: 'naps' })

it("removes a participant's topics and lines, if the moderator wants that", () => {
  const lines = act(act(voted, bo, { type: 'add-line', topicId: 'tea', kind: 'note', text: 'Theirs' }), by('ana'), {
    type: 'add-line',
    topicId: 'tea',
    kind: 'note',
    text: 'Another’s',
  })
  const order = { type: 'remove-participant', participantId: 'bo', words: true } as const
  const without = act(lines, mo, order)
  expect([...without.topics.values()].map(({ id, status }) => [id, status])).toEqual([
    ['tea', 'open'],
    ['naps', 'removed'],
  ])
  expect(viewBoard(without, 'public').lines.map(({ text }) => text)).toEqual(['Another’s'])
  expect(without.participants.get('bo')?.removedAt).toBe(noon)
  expect(votesSpent(without, 'ana')).toBe(0)
})

it('does not stop moderators from moderating: after they are removed as participants, they can close the board', () => {
  const board = act(votingOnTea(), { id: 'bo', moderator: true }, { type: 'remove-participant', participantId: 'mo' })
  expect(answer(board, mo, { type: 'set-phase', phase: 'closed' })).not.toBe('removed-from-board')
  expect(answer(board, mo, { type: 'vote', topicId: 'naps' })).toBe('removed-from-board')
  const plain = act(votingOnTea(), mo, { type: 'remove-participant', participantId: 'bo' })
  expect(answer(plain, bo, { type: 'set-phase', phase: 'closed' })).toBe('removed-from-board')
})

it('hides the current topic, and lets it run on, if its author is removed with all their texts', () => {
  const without = act(discussingTea(), mo, { type: 'remove-participant', participantId: 'ana', words: true })
  expect(without.topics.get('tea')).toMatchObject({ status: 'discussing', hidden: true })
  expect(without.current?.topicId).toBe('tea')
  expect(without.participants.get('ana')?.removedAt).not.toBeNull()
})

it('also removes topics that are merged into another one of the same author', () => {
  const topics = act(withTopics(), bo, { type: 'propose', id: 'more', title: 'More', details: '' })
  const merged = act(topics, mo, { type: 'merge-topics', topicId: 'naps', intoId: 'more' })
  const without = act(merged, mo, { type: 'remove-participant', participantId: 'bo', words: true })
  expect(viewBoard(without, 'public').topics.map(({ id }) => id)).toEqual(['tea'])
  const back = act(without, mo, { type: 'undo', actId: [...without.acts.keys()].at(-1) ?? '' })
  expect(viewBoard(back, 'public').topics).toMatchObject([{ id: 'tea' }, { id: 'more', merged: [{ id: 'naps' }] }])
})

describe('other people’s notes below a topic of someone who is removed with their texts', () => {
  const note = (board: Board, author: typeof ana, topicId: string, text: string) =>
    act(board, author, { type: 'add-line', id: text, topicId, kind: 'note', text })
  const removeBo = (board: Board) =>
    act(board, mo, { type: 'remove-participant', id: 'removal', participantId: 'bo', words: true })

  // Bo proposed Naps, and Ana proposed Tea.
  it.each([
    { under: 'naps', merge: null },
    { under: 'naps', merge: { topicId: 'naps', intoId: 'tea' } },
    { under: 'naps', merge: { topicId: 'tea', intoId: 'naps' } },
    { under: 'tea', merge: { topicId: 'naps', intoId: 'tea' } },
    { under: 'tea', merge: { topicId: 'tea', intoId: 'naps' } },
  ])('stay, and Undo brings the rest back: %j', ({ under, merge }) => {
    const noted = note(note(withTopics(), ana, under, 'Keep it short'), bo, 'naps', 'Rude')
    const before = merge ? act(noted, mo, { type: 'merge-topics', ...merge }) : noted

    const without = removeBo(before)
    const view = viewBoard(without, 'participant')
    expect(view.lines).toMatchObject([{ text: 'Keep it short', topicId: merge?.intoId ?? under }])
    expect(JSON.stringify(view)).not.toMatch(/Naps|Rude/)
    expect(JSON.stringify(view)).toContain('Tea')

    const back = act(without, mo, { type: 'undo', actId: 'removal' })
    expect([back.topics, back.lines]).toEqual([before.topics, before.lines])
  })

  it('can still be restored if they are hidden', () => {
    const hidden = act(note(withTopics(), ana, 'naps', 'Short'), mo, { type: 'hide', what: 'line', targetId: 'Short' })
    const restored = act(removeBo(hidden), mo, { type: 'restore', what: 'line', targetId: 'Short' })
    expect(viewBoard(restored, 'participant').lines).toMatchObject([{ text: 'Short' }])
  })

  it('don’t keep the topic once a moderator has removed them', () => {
    const removed = act(note(withTopics(), ana, 'naps', 'Short'), mo, { type: 'remove-line', lineId: 'Short' })
    expect(removeBo(note(removed, bo, 'naps', 'Rude')).topics.get('naps')?.status).toBe('removed')
  })
})

it('still holds after a guest has signed in, but does not remove a member who has joined', () => {
  const removed = act(voted, mo, { type: 'remove-participant', participantId: 'ana' })
  const signsIn = { type: 'claim-guest', guestId: 'ana', name: 'Ana' } as const
  const member = act(removed, site, { ...signsIn, personId: 'p' }).participants.get('ana')
  expect(member).toMatchObject({ personId: 'p', removedAt: noon })
  expect(answer(removed, site, { ...signsIn, personId: 'person-bo' })).toEqual([])
})

it('takes votes, hand and thumb again when readmitting someone is undone', () => {
  const undo = (board: Board): Board => act(board, mo, { type: 'undo', actId: [...board.acts.keys()].at(-1) ?? '' })
  const readmitted = (board: Board) =>
    act(act(board, mo, { type: 'remove-participant', participantId: 'bo' }), mo, {
      type: 'readmit-participant',
      participantId: 'bo',
    })
  const back = undo(act(readmitted(withTopics()), bo, { type: 'vote', topicId: 'tea' }))
  expect([back.participants.get('bo')?.removedAt, back.ballots.size]).toEqual([noon, 0])
  const up = act(readmitted(votingOnTea()), bo, { type: 'raise-hand', participantId: 'bo' }, noon + minutes(5))
  const off = undo(act(up, bo, { type: 'thumb', value: 'up' }, noon + minutes(5)))
  expect([off.participants.get('bo')?.handAt, off.rounds.get('box')?.thumbs.size]).toEqual([null, 0])
})

it('lets undo merge a topic again, or leave it separate if the other one is gone', () => {
  const undo = (board: Board): Board => act(board, mo, { type: 'undo', actId: [...board.acts.keys()].at(-1) ?? '' })
  const merged = act(act(withTopics(), ana, { type: 'vote', topicId: 'tea' }), mo, {
    type: 'merge-topics',
    topicId: 'tea',
    intoId: 'naps',
  })
  const gone = act(merged, mo, { type: 'remove-topic', topicId: 'tea' })
  expect(viewBoard(undo(gone), 'public').topics).toMatchObject([{ id: 'naps', votes: 1, merged: [{ id: 'tea' }] }])
  const alone = undo(act(gone, bo, { type: 'withdraw-topic', topicId: 'naps' }))
  expect(viewBoard(alone, 'public').topics).toMatchObject([{ id: 'tea', status: 'open', votes: 1 }])
  const apart = act(merged, mo, { type: 'unmerge-topic', topicId: 'tea' })
  const stays = undo(act(apart, bo, { type: 'withdraw-topic', topicId: 'naps' }))
  expect(viewBoard(stays, 'public').topics).toMatchObject([{ id: 'tea', status: 'open', votes: 1 }])
})
