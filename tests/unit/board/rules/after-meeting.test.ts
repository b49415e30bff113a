import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { RATING_PERIOD_MS } from '#domains/board/rules/after-meeting'
import { averageRatingOf } from '#domains/board/view/ratings'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { act, answer, by, discussingTea, minutes, noon, site, withTopics } from '#tests/unit/board/boards'
import { aHistory, play } from '#tests/unit/board/histories'

const mo = by('mo')
const KINDS = ['public', 'participant', 'moderator'] as const
const closed = (board: Board = discussingTea()) => act(board, mo, { type: 'set-phase', phase: 'closed' })
const rate = (board: Board, who: string, value: number, now = noon) => act(board, by(who), { type: 'rate', value }, now)

describe('rating a meeting', () => {
  it('is possible on the closed board; a second rating replaces the first', () => {
    expect(answer(discussingTea(), by('ana'), { type: 'rate', value: 4 })).toBe('not-closed')
    const board = rate(rate(closed(), 'ana', 2), 'ana', 4)
    expect(privateViewOfParticipant(board, 'ana', false)?.rating).toBe(4)
    expect(viewBoard(board, 'participant').ratings).toEqual({ count: 1, values: null })
  })

  it('is possible for seven days', () => {
    const board = closed()
    const last = (board.closedAt ?? 0) + RATING_PERIOD_MS
    expect(answer(board, by('ana'), { type: 'rate', value: 4 }, last)).toHaveLength(1)
    expect(answer(board, by('ana'), { type: 'rate', value: 4 }, last + 1)).toBe('rating-over')
  })

  it('is refused for removed participants and people who never joined', () => {
    const without = act(withTopics(), mo, { type: 'remove-participant', participantId: 'ana' })
    expect(answer(closed(without), by('ana'), { type: 'rate', value: 4 })).toBe('removed-from-board')
    expect(answer(closed(), by('nobody'), { type: 'rate', value: 4 })).toBe('not-admitted')
  })

  it('shows how often each value was given, from three ratings on', () => {
    const board = rate(rate(closed(), 'ana', 5), 'bo', 2)
    expect(viewBoard(board, 'moderator').ratings).toEqual({ count: 2, values: null })
    const { ratings } = viewBoard(rate(board, 'mo', 5), 'public')
    expect(ratings).toEqual({ count: 3, values: [0, 1, 0, 0, 2] })
    expect(averageRatingOf(ratings)).toBe(4)
    expect(averageRatingOf({ count: 2, values: null })).toBeNull()
  })

  it('moves the rating of a guest to the member that they turn out to be', () => {
    const rated = rate(closed(withTopics()), 'ana', 5)
    const opened = act(rated, mo, { type: 'undo', actId: [...rated.acts.keys()].at(-1) ?? '' })
    const claim = { type: 'claim-guest', guestId: 'ana', personId: 'person-bo', name: 'Bo' } as const
    const one = act(opened, site, claim)
    expect(one.participants.get('bo')?.rating).toBe(5)
    expect(viewBoard(one, 'public').ratings.count).toBe(1)
    const both = act(
      act(rate(rated, 'bo', 1), mo, { type: 'undo', actId: [...rated.acts.keys()].at(-1) ?? '' }),
      site,
      claim,
    )
    expect(both.participants.get('bo')?.rating).toBe(1)
    expect(viewBoard(both, 'public').ratings.count).toBe(1)
  })
})

describe('a rating', () => {
  it("changes no byte of other people's views while there are fewer than three", async () => {
    let differed = 0
    await fc.assert(
      fc.property(aHistory, fc.integer({ min: 1, max: 5 }), (history, value) => {
        for (const { after } of play(history).steps.filter(({ events }) => events)) {
          const rated = [...after.participants.values()].filter(({ rating }) => rating !== null)
          const [one] = rated
          if (!one || rated.length > 2) continue
          const other = { ...after, participants: new Map(after.participants).set(one.id, { ...one, rating: value }) }
          differed += one.rating === value ? 0 : 1
          for (const kind of KINDS)
            expect(JSON.stringify(viewBoard(other, kind))).toBe(JSON.stringify(viewBoard(after, kind)))
          for (const { id } of after.participants.values())
            if (id !== one.id)
              expect(privateViewOfParticipant(other, id, false)).toEqual(privateViewOfParticipant(after, id, false))
        }
      }),
      { numRuns: 300 },
    )
    expect(differed).toBeGreaterThan(50)
  })

  it('is never visible to others', () => {
    const before = closed()
    const board = rate(rate(rate(before, 'ana', 5), 'bo', 2), 'mo', 5)
    const swapped = rate(rate(rate(before, 'ana', 2), 'bo', 5), 'mo', 5)
    expect(JSON.stringify(viewBoard(board, 'moderator'))).toBe(JSON.stringify(viewBoard(swapped, 'moderator')))
    expect(JSON.stringify(viewBoard(board, 'moderator'))).not.toContain('"rating"')
  })
})

describe('remaining topics', () => {
  const drop = (board: Board, topicId: string | null) => act(board, mo, { type: 'drop-topic', topicId })
  const shown = (board: Board) => viewBoard(board, 'public').topics.map(({ id, dropped = false }) => [id, dropped])

  it('are carried over unless a moderator drops them, which can be undone', () => {
    const board = closed()
    expect(shown(board)).toEqual([
      ['naps', false],
      ['tea', false],
    ])
    const dropped = drop(board, 'naps')
    expect(shown(dropped)[0]).toEqual(['naps', true])
    expect(answer(dropped, mo, { type: 'drop-topic', topicId: 'naps' })).toBe('dropped-already')
    expect(shown(act(dropped, mo, { type: 'carry-topic', topicId: 'naps' }))).toEqual(shown(board))
    const undone = act(dropped, mo, { type: 'undo', actId: [...dropped.acts.keys()].at(-1) ?? '' })
    expect(shown(undone)).toEqual(shown(board))
  })

  it('can all be dropped in one act', () => {
    const three = act(withTopics(), by('bo'), { type: 'propose', id: 'cats', title: 'Cats', details: '' })
    const parked = act(three, mo, { type: 'park-topic', topicId: 'cats' })
    const merged = act(parked, mo, { type: 'merge-topics', topicId: 'naps', intoId: 'tea' })
    const all = drop(closed(merged), null)
    expect([...all.topics.values()].map(({ id, dropped }) => [id, dropped])).toEqual([
      ['tea', true],
      ['naps', false],
      ['cats', true],
    ])
    expect(viewBoard(all, 'public').acts.at(-1)).toMatchObject({ kind: 'drop-topics', target: null })
    expect(answer(all, mo, { type: 'drop-topic', topicId: null })).toBe('dropped-already')
    expect(answer(closed(), mo, { type: 'carry-topic', topicId: null })).toBe('carried-already')
  })

  it('can be dropped after the meeting only, by moderators, even if they have not joined', () => {
    const board = closed()
    const order = { type: 'drop-topic', topicId: 'naps' } as const
    expect(answer(withTopics(), mo, order)).toBe('not-closed')
    expect(answer(board, by('bo'), order)).toBe('not-moderator')
    expect(answer(board, { id: '', moderator: true }, order)).toHaveLength(1)
  })

  it('do not include discussed, merged or removed ones', () => {
    const told = act(discussingTea(), mo, { type: 'finish-topic' }, noon + minutes(6))
    expect(answer(closed(told), mo, { type: 'drop-topic', topicId: 'tea' })).toBe('did-not-stay')
    const gone = closed(act(withTopics(), mo, { type: 'remove-topic', topicId: 'naps' }))
    expect(answer(gone, mo, { type: 'drop-topic', topicId: 'naps' })).toBe('no-such-topic')
  })
})
