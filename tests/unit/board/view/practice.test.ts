import { describe, expect, it } from 'vitest'
import { applyEvents, decide } from '#domains/board/decide/decide'
import type { BoardCommand } from '#domains/board/model/schema'
import { type Board, votesSpent } from '#domains/board/model/state'
import { nextTimer } from '#domains/board/view/next-timer'
import {
  newPracticeBoard,
  nextSimulatedCommand,
  practiceModeratorId,
  simulatedIds,
} from '#domains/board/view/practice-board-simulation'
import { defaultBoard } from '#domains/site/schema-board-defaults'
import { newId } from '#lib/ids'
import { act, type CommandDraft, site } from '#tests/unit/board/boards'

const start = Date.UTC(2026, 3, 1, 12)

/** Pseudorandom numbers from 0 up to 1, the same in each run (mulberry32). */
function seeded(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

const moderate = (board: Board, order: CommandDraft) =>
  act(board, { id: practiceModeratorId, moderator: true }, order, start)

/** Lets the simulated participants act for some turns. Everything that they do must be allowed. */
function goOn(board: Board, turns: number, now: number, random = seeded(7)): Board {
  let next = board
  for (let turn = 0; turn < turns; turn++) {
    const id = simulatedIds[turn % simulatedIds.length] ?? ''
    const wish = nextSimulatedCommand(next, id, random)
    if (!wish) continue
    const decided = decide(next, { id: newId(), ...wish } as BoardCommand, { id, moderator: false }, now)
    expect(decided, JSON.stringify(wish)).toMatchObject({ ok: true })
    if (decided.ok) next = applyEvents(next, decided.value, now)
  }
  return next
}

const collected = () => goOn(newPracticeBoard('Mo', defaultBoard, start), 200, start)

it('starts with topics and early votes, the same on the server and in the browser', () => {
  const board = newPracticeBoard('Mo', defaultBoard, start)
  expect(board.participants.size).toBe(8)
  expect(board.topics.size).toBe(5)
  expect(board.ballots.size).toBe(simulatedIds.length)
  expect(newPracticeBoard('Mo', defaultBoard, start)).toEqual(board)
  expect(newPracticeBoard('Mo', { ...defaultBoard, earlyVoting: false }, start).ballots.size).toBe(0)
})

describe('simulated participants', () => {
  it('propose topics, up to a limit', () => {
    const { topics } = collected()
    expect(topics.size).toBe(9)
    expect(new Set([...topics.values()].map(({ title }) => title)).size).toBe(9)
  })

  it('spend all of their votes once voting is open, and say that they are done', () => {
    const board = goOn(moderate(collected(), { type: 'set-phase', phase: 'voting' }), 200, start)
    for (const id of simulatedIds) {
      expect(votesSpent(board, id)).toBe(defaultBoard.votesEach)
      expect(board.participants.get(id)?.done).toBe(true)
    }
  })

  it('write lines, raise hands, and vote when time is up', () => {
    let board = moderate(collected(), { type: 'set-phase', phase: 'discussing' })
    const [topicId = ''] = board.topics.keys()
    board = goOn(moderate(board, { type: 'start-topic', topicId }), 300, start)
    expect(board.lines.size).toBeGreaterThan(0)
    expect([...board.participants.values()].some(({ handAt }) => handAt !== null)).toBe(true)
    const due = nextTimer(board)
    expect(due?.at).toBe(start + 20_000)
    if (due?.type !== 'time-up') throw new Error('No time is up.')
    const timeUp = {
      type: 'time-up',
      timeboxId: due.timeboxId,
      endsAt: due.at,
      countedIds: [...board.participants.keys()],
    } as const
    board = goOn(act(board, site, timeUp, due.at), 60, due.at)
    expect(board.rounds.get(due.timeboxId)?.thumbs.size).toBe(simulatedIds.length)
  })

  it('follow the moderator to the next topic, and don’t block its undo with their hands', () => {
    const ready = moderate(collected(), { type: 'set-phase', phase: 'discussing' })
    const [first = '', second = ''] = ready.topics.keys()
    const before = goOn(moderate(ready, { type: 'start-topic', topicId: first }), 300, start)
    const after = goOn(moderate(before, { type: 'next-topic', id: 'next', topicId: second }), 300, start)

    expect([...after.lines.values()].map(({ topicId }) => topicId)).toContain(second)
    expect(moderate(after, { type: 'undo', actId: 'next' }).participants).toEqual(before.participants)
  })

  it('leave a topic’s takeaway to the moderator until the next topic’s time is up', () => {
    const withTakeaway = ({ lines }: Board) =>
      [...lines.values()].filter(({ kind }) => kind === 'takeaway').map(({ topicId }) => topicId)
    const ready = moderate(collected(), { type: 'set-phase', phase: 'discussing' })
    const [first = '', second = ''] = ready.topics.keys()

    const onFirst = goOn(moderate(ready, { type: 'start-topic', topicId: first }), 300, start)
    const onSecond = goOn(moderate(onFirst, { type: 'next-topic', id: 'next', topicId: second }), 300, start)
    expect(withTakeaway(onSecond)).toEqual([])

    const endsAt = start + 20_000
    const timeIsUp = act(onSecond, site, { type: 'time-up', timeboxId: 'next', endsAt, countedIds: [] }, endsAt)
    expect(withTakeaway(goOn(timeIsUp, 300, endsAt))).toEqual([first])
  })

  it('add some takeaways to a closed board, rate it once, and do nothing after they are removed', () => {
    const closed = goOn(moderate(collected(), { type: 'set-phase', phase: 'closed' }), simulatedIds.length * 2, start)
    expect([...closed.lines.values()].map(({ topicId }) => topicId)).toEqual(Array(5).fill(null))
    for (const id of simulatedIds) expect(closed.participants.get(id)?.rating).toBeGreaterThan(2)
    expect(simulatedIds.map((id) => nextSimulatedCommand(closed, id, seeded(1)))).toEqual(simulatedIds.map(() => null))
    const [gone = ''] = simulatedIds
    const voting = moderate(collected(), { type: 'set-phase', phase: 'voting' })
    expect(nextSimulatedCommand(voting, gone, seeded(1))).not.toBeNull()
    const without = moderate(voting, { type: 'remove-participant', participantId: gone })
    expect(nextSimulatedCommand(without, gone, seeded(1))).toBeNull()
  })
})
