import { describe, expect, it } from 'vitest'
import { undoableActionId } from '#domains/board/evolve/undo'
import type { Board } from '#domains/board/model/state'
import { isDueToAutoClose } from '#domains/board/rules/left-open'
import { nextTimers } from '#domains/board/view/next-timer'
import { act, answer, by, discussingTea, minutes, noon, site, votingOnTea, withTopics } from '#tests/unit/board/boards'

const hours = (count: number) => minutes(count * 60)
const end = noon + hours(1)
const night = end + hours(3)
const mo = by('mo')

describe('a board is due to close by itself', () => {
  const facts = { status: 'published', endsAt: end, lastCommandAt: noon, now: night } as const
  const isDue = (board: Board) => isDueToAutoClose(board, facts)

  it.each([
    ['three hours after the end', {}, true],
    ['a moment earlier', { now: night - 1 }, false],
    ['an hour after the last command', { lastCommandAt: night - hours(1) }, true],
    ['within that hour', { lastCommandAt: night - hours(1) + 1 }, false],
    ['after a try-out days before the event', { lastCommandAt: noon - hours(72) }, true],
    ['a week after the end', { now: end + hours(168) }, true],
    ['over a week after the end', { now: end + hours(168) + 1 }, false],
    ['if the event was moved to tomorrow', { endsAt: end + hours(24) }, false],
    ['if the event is canceled', { status: 'cancelled' }, false],
    ['if the event is unpublished', { status: 'draft' }, false],
    ['if it was imported, and no one has used it since', { lastCommandAt: null }, false],
  ] as const)('%s', (_when, change, expected) => {
    expect(isDueToAutoClose(discussingTea(), { ...facts, ...change })).toBe(expected)
  })

  it('only if a discussion began', () => {
    const voting = act(withTopics(), mo, { type: 'set-phase', phase: 'voting' })
    const discussing = act(voting, mo, { type: 'set-phase', phase: 'discussing', id: 'start' })

    expect(isDue(withTopics())).toBe(false)
    expect(isDue(voting)).toBe(false)
    expect(isDue(discussing)).toBe(true)
    expect(isDue(act(discussing, mo, { type: 'undo', actId: 'start' }))).toBe(false)
  })

  it('also during a second vote, even if the log no longer has the start', () => {
    const finished = act(discussingTea(), mo, { type: 'finish-topic' })
    const votingAgain = act(finished, mo, { type: 'set-phase', phase: 'voting' })

    expect(isDue({ ...votingAgain, acts: new Map() })).toBe(true)
  })

  it('again after it was reopened, even if no topic was started', () => {
    const discussing = act(withTopics(), mo, { type: 'set-phase', phase: 'discussing' })
    const closed = act(discussing, site, { type: 'auto-close' })

    expect(isDue(closed)).toBe(false)
    expect(isDue(act(closed, mo, { type: 'reopen' }))).toBe(true)
  })
})

describe.each([{ type: 'auto-close' }, { type: 'close-for-notes', participantId: 'mo' }] as const)(
  '$type',
  (command) => {
    const closed = (board: Board, at = night) => act(board, site, command, at)
    const teaMs = (board: Board) => board.topics.get('tea')?.spentMs

    it('closes the board as the closing round does, but without overtime', () => {
      const byHand = act(discussingTea(), mo, { type: 'set-phase', phase: 'closed' }, night)
      const board = closed(discussingTea())

      expect(teaMs(byHand)).toBe(minutes(35))
      expect(board.topics.get('tea')).toEqual({ ...byHand.topics.get('tea'), spentMs: minutes(5) })
      expect({ ...board, topics: null, acts: null }).toEqual({ ...byHand, topics: null, acts: null })
    })

    it('counts earlier timeboxes, and only the used part of the last one', () => {
      const continued = act(votingOnTea(), mo, { type: 'continue-topic' }, noon + minutes(6))

      expect(teaMs(closed(continued))).toBe(minutes(9))
      expect(teaMs(closed(continued, noon + minutes(7)))).toBe(minutes(7))
    })

    it('adds no time to a paused topic', () => {
      expect(teaMs(closed(act(discussingTea(), mo, { type: 'pause-timebox' }, noon + minutes(2))))).toBe(minutes(2))
    })

    it('ends a thumb vote without an outcome', () => {
      const board = closed(votingOnTea())

      expect(board.rounds.get('box')).toMatchObject({ closedAt: night, outcome: null, actsAt: null })
      expect(teaMs(board)).toBe(minutes(5))
      expect(nextTimers(board)).toEqual([])
    })

    it('finishes the topic of every table', () => {
      const split = act(discussingTea(), mo, { type: 'set-tables', count: 2 })
      const board = closed(act(split, mo, { type: 'start-topic', topicId: 'naps', table: 2 }))

      expect([...board.topics.values()]).toMatchObject([
        { status: 'discussed', discussedOrder: 1, spentMs: minutes(5) },
        { status: 'discussed', discussedOrder: 2, spentMs: minutes(5) },
      ])
      expect([...board.acts.values()].at(-1)?.table).toBeNull()
    })

    it('can be undone', () => {
      const board = closed(discussingTea())
      const back = act(board, mo, { type: 'undo', actId: undoableActionId(board) ?? '' }, night)

      expect(back).toMatchObject({ stage: 'running', closedAt: null, current: { topicId: 'tea' } })
    })

    it('is refused on a closed board, and from a participant', () => {
      expect(answer(closed(discussingTea()), site, command)).toBe('board-closed')
      expect(answer(discussingTea(), mo, command)).toBe('not-admitted')
    })
  },
)

it('tells in the moderator log whether a person closed the board', () => {
  const lastEntryOf = ({ acts }: Board) => [...acts.values()].at(-1)
  const byItself = act(discussingTea(), site, { type: 'auto-close' })
  const byMo = act(discussingTea(), site, { type: 'close-for-notes', participantId: 'mo' })

  expect(lastEntryOf(byItself)).toMatchObject({ kind: 'auto-closed', by: null })
  expect(lastEntryOf(byMo)).toMatchObject({ kind: 'phase-closed', by: 'mo' })
})
