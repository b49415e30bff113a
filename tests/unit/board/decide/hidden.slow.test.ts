import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { applyEvents } from '#domains/board/decide/decide'
import { type ActKind, withUndoableLogEntry } from '#domains/board/decide/moderator-log'
import { lastUndoableAction } from '#domains/board/evolve/undo'
import type { BoardEvent } from '#domains/board/model/board-events'
import { type Board, findTopic, type Id, type Phase, type ThumbValue, votesAreHidden } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { act, by, type CommandDraft, withTopics } from '#tests/unit/board/boards'
import { aHistory, play, type Step } from '#tests/unit/board/histories'

const RUNS = { numRuns: 300 }
const KINDS = ['public', 'participant', 'moderator'] as const

function bytes(board: Board): string[] {
  return KINDS.map((kind) => JSON.stringify(viewBoard(board, kind)))
}

/** The same history, but with hidden votes cast for other topics. */
function retold(steps: readonly Step[], shift: number): { told: Board; other: Board }[] {
  const first = steps[0]
  if (!first) return []
  let other = first.before
  return steps.map(({ after, before, events, now }) => {
    if (!events) return { told: after, other }
    // From here on, everyone knows the votes.
    if (!votesAreHidden(after)) {
      other = after
      return { told: after, other }
    }
    const moved = events.map((event) => (event.type === 'voted' && votesAreHidden(before) ? elsewhere(event) : event))
    other = applyEvents(other, withOwnUndo(other, moved), now)
    return { told: after, other }

    function elsewhere<E extends { topicId: Id }>(event: E): E {
      const topics = [...before.topics.keys()].filter((id) => findTopic(before, id))
      return { ...event, topicId: topics[(topics.indexOf(event.topicId) + shift) % topics.length] ?? event.topicId }
    }
  })
}

/** Undo data belongs to a board, so the other board needs its own. */
function withOwnUndo(board: Board, events: BoardEvent[]): BoardEvent[] {
  const [first, ...rest] = events
  if (first?.type !== 'acted' || !first.undo) return events
  const { actId: id, kind, by, target, others = [], at } = first
  return withUndoableLogEntry(board, { id, kind: kind as ActKind, by, target, others: [...others] }, rest, at)
}

describe('hidden votes', () => {
  it('do not change a byte of what others see', async () => {
    let differed = 0
    await fc.assert(
      fc.property(aHistory, fc.integer({ min: 1, max: 3 }), (history, shift) => {
        const hiding = { ...history, settings: { ...history.settings, votesHidden: true } }
        for (const { told, other } of retold(play(hiding).steps, shift)) {
          if (!votesAreHidden(told) || told.ballots === other.ballots) continue
          differed += 1
          expect(bytes(other)).toEqual(bytes(told))
        }
      }),
      RUNS,
    )
    expect(differed).toBeGreaterThan(100)
  })

  it('stay hidden until voting has ended, through other phases and after a reset', () => {
    const mo = by('mo')
    const phase = (to: Phase): CommandDraft => ({ type: 'set-phase', phase: to })
    const voting = act(withTopics(), mo, phase('voting'))
    const voted = act(act(voting, by('ana'), { type: 'vote', topicId: 'tea' }), by('bo'), {
      type: 'vote',
      topicId: 'tea',
    })
    const collecting = act(voted, mo, phase('collecting'))
    const fresh = act(collecting, mo, { type: 'fresh-ballots' })
    const again = act(fresh, mo, phase('voting'))
    const undone = act(voted, mo, { type: 'undo', actId: lastUndoableAction(voted)?.id ?? '' })
    for (const board of [collecting, fresh, again, undone])
      for (const kind of KINDS) {
        expect(viewBoard(board, kind).votesHidden).toBe(true)
        for (const topic of viewBoard(board, kind).topics)
          for (const told of ['votes', 'guestVotes', 'interest', 'voters']) expect(topic).not.toHaveProperty(told)
      }
    expect(viewBoard(act(collecting, mo, phase('discussing')), 'public').topics[0]).toMatchObject({
      id: 'tea',
      votes: 2,
    })
    const closed = viewBoard(act(again, mo, phase('closed')), 'public')
    expect(closed.topics.find(({ id }) => id === 'tea')).toMatchObject({ votes: 0, interest: 2 })
  })

  it('include paper votes', () => {
    const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
    const two = act(voting, by('mo'), { type: 'set-paper-voters', count: 2 })
    const entered = act(two, by('mo'), { type: 'set-paper-votes', topicId: 'tea', votes: 2 })
    const collecting = act(entered, by('mo'), { type: 'set-phase', phase: 'collecting' })
    expect(viewBoard(collecting, 'public').topics.map(({ votes, paperVotes }) => [votes, paperVotes])).toEqual([
      [undefined, undefined],
      [undefined, undefined],
    ])
  })

  it('do not hide earlier votes if voting was opened by accident', () => {
    const early = act(withTopics(), by('ana'), { type: 'vote', topicId: 'tea' })
    const slip = act(early, by('mo'), { type: 'set-phase', phase: 'voting' })
    const back = act(slip, by('mo'), { type: 'undo', actId: lastUndoableAction(slip)?.id ?? '' })
    expect(viewBoard(back, 'public').topics[0]).toMatchObject({ id: 'tea', votes: 1 })
  })

  it('do not change the private part of people who did not cast them', async () => {
    await fc.assert(
      fc.property(aHistory, fc.nat({ max: 5 }), (history, who) => {
        for (const { after } of play(history).steps) {
          const mine = after.ballots.get(`p${who}`)
          const alone = { ...after, ballots: new Map(mine ? [[`p${who}`, mine]] : []) }
          expect(privateViewOfParticipant(alone, `p${who}`, false)).toEqual(
            privateViewOfParticipant(after, `p${who}`, false),
          )
        }
      }),
      RUNS,
    )
  })

  it('are counted as soon as voting has ended', async () => {
    await fc.assert(
      fc.property(aHistory, (history) => {
        const { board } = play(history)
        const hidden = votesAreHidden(board)
        for (const topic of viewBoard(board, 'public').topics) expect(topic.votes === undefined).toBe(hidden)
      }),
      RUNS,
    )
  })
})

describe('an open Roman vote', () => {
  it('shows everyone how many thumbs there are; if the moderator must end it, they also see the tally', async () => {
    let rounds = 0
    await fc.assert(
      fc.property(aHistory, (history) => {
        for (const { after } of play(history).steps) {
          const round = after.current?.roundId ? after.rounds.get(after.current.roundId) : undefined
          if (!round?.thumbs.size || round.closedAt !== null) continue
          rounds += 1
          const thumbs = new Map([...round.thumbs].map(([id]): [Id, ThumbValue] => [id, 'down']))
          const other = { ...after, rounds: new Map(after.rounds).set(round.id, { ...round, thumbs }) }
          for (const kind of ['public', 'participant'] as const)
            expect(viewBoard(other, kind)).toEqual(viewBoard(after, kind))
          if (round.endsAt !== null) expect(viewBoard(other, 'moderator')).toEqual(viewBoard(after, 'moderator'))
          else expect(viewBoard(other, 'moderator').round?.tally?.down).toBe(round.thumbs.size)
        }
      }),
      RUNS,
    )
    expect(rounds).toBeGreaterThan(20)
  })
})
