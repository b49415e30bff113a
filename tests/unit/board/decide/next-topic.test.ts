import { describe, expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { runningTopicsOf } from '#domains/board/model/tables'
import {
  act,
  answer,
  by,
  type CommandDraft,
  discussingTea,
  minutes,
  noon,
  site,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'

const ana = by('ana')
const bo = by('bo')
const mo = by('mo')

const next = { type: 'next-topic', id: 'next', timeboxId: 'box', topicId: 'naps' } as const
const undo = { type: 'undo', actId: 'next' } as const

const threeTopics = act(withTopics(), ana, { type: 'propose', id: 'cats', title: 'Cats', details: '' })
const tea = discussingTea(threeTopics)

const moderate = (board: Board, ...drafts: CommandDraft[]) => drafts.reduce((on, draft) => act(on, mo, draft), board)
const raiseHand = (participantId: string): CommandDraft => ({ type: 'raise-hand', participantId })
const callOn = (participantId: string): CommandDraft => ({ type: 'call-on', participantId })
const topicsRunning = (board: Board) => runningTopicsOf(board).map(({ table, topicId }) => [table, topicId])
const withoutLog = ({ acts: _acts, version: _version, lastAt: _lastAt, ...rest }: Board) => rest

describe('Next topic', () => {
  it('finishes one topic and starts the other, with one log entry', () => {
    const after = act(tea, mo, next, noon + minutes(2))

    expect(after.topics.get('tea')).toMatchObject({ status: 'discussed', spentMs: minutes(2) })
    expect(after.current).toMatchObject({
      topicId: 'naps',
      timebox: { id: 'next', number: 1, endsAt: noon + minutes(7) },
    })
    expect([...after.acts.values()].slice(tea.acts.size)).toMatchObject([{ kind: 'next-topic', target: 'naps' }])
  })

  it.each(['naps', 'cats'])('refuses a second press for the same timebox, which names %s', (topicId) => {
    expect(answer(moderate(tea, next), mo, { ...next, id: 'again', topicId })).toBe('moved-on')
  })

  it.each<[string, Board]>([
    ['withdrawn', act(tea, bo, { type: 'withdraw-topic', topicId: 'naps' })],
    ['parked', moderate(tea, { type: 'park-topic', topicId: 'naps' })],
    ['hidden', moderate(tea, { type: 'hide', what: 'topic', targetId: 'naps' })],
    ['merged', moderate(tea, { type: 'merge-topics', topicId: 'naps', intoId: 'cats' })],
  ])('only finishes the topic if the next one was %s, and logs that', (_, board) => {
    const after = moderate(board, next)

    expect(after).toEqual(moderate(board, { type: 'finish-topic', id: 'next' }))
  })

  it.each(['tea', 'unknown'])('starts nothing if it names the topic %s', (topicId) => {
    expect(answer(tea, mo, { ...next, topicId })).toMatchObject([{ type: 'topic-finished', topicId: 'tea' }])
  })
})

describe('undoing Next topic', () => {
  const speaking = moderate(tea, raiseHand('ana'), callOn('bo'))

  it('brings back the topic, its timer, hands and speaker', () => {
    const after = act(speaking, mo, next, noon + minutes(2))

    expect(after.speakerId).toBeNull()
    expect(withoutLog(moderate(after, undo))).toEqual(withoutLog(speaking))
  })

  it('replaces the hands and the speaker of the new topic', () => {
    const back = moderate(speaking, next, raiseHand('bo'), raiseHand('ana'), callOn('mo'), undo)

    expect(back.speakerId).toBe('bo')
    expect([...back.participants.values()].filter(({ handAt }) => handAt !== null)).toEqual([
      speaking.participants.get('ana'),
    ])
  })

  it('brings back the thumbs, and leaves the decision to the moderator', () => {
    const voted = act(votingOnTea(tea), ana, { type: 'thumb', value: 'up' })
    const back = moderate(voted, next, undo)

    expect(back.current).toEqual(voted.current)
    expect(back.rounds.get('box')).toMatchObject({
      thumbs: new Map([['ana', 'up']]),
      closedAt: noon + minutes(5),
      actsAt: null,
    })
  })

  it('is refused once the time for the new topic is up', () => {
    const endsAt = noon + minutes(5)
    const over = act(moderate(tea, next), site, { type: 'time-up', timeboxId: 'next', endsAt, countedIds: [] }, endsAt)

    expect(answer(over, mo, undo)).toBe('changed-since')
  })
})

describe('Next topic in a split room', () => {
  const split = moderate(
    tea,
    { type: 'set-tables', count: 2 },
    { type: 'start-topic', id: 'second', topicId: 'cats', table: 2 },
  )
  const seated = act(act(split, ana, { type: 'sit', table: 1 }), bo, { type: 'sit', table: 2 })
  const nextAtSecond = { ...next, timeboxId: 'second' }

  it('is for the people at that table, and leaves the other table alone', () => {
    const raised = moderate(seated, raiseHand('ana'))
    const after = act(raised, bo, nextAtSecond)

    expect(answer(raised, ana, nextAtSecond)).toBe('other-table')
    expect(topicsRunning(after)).toEqual([
      [1, 'tea'],
      [2, 'naps'],
    ])
    expect(withoutLog(act(after, bo, undo))).toEqual(withoutLog(raised))
  })

  it('gives a topic to the first table that asks, and only finishes at the other', () => {
    const after = act(act(seated, bo, nextAtSecond), ana, { ...next, id: 'late' })

    expect(topicsRunning(after)).toEqual([[2, 'naps']])
    expect(after.acts.get('late')).toMatchObject({ kind: 'finish-topic', table: 1 })
  })
})
