import { describe, expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { reachedTopicsOf } from '#domains/board/view/reached-topics'
import { viewBoard } from '#domains/board/view/view'
import {
  aBoard,
  act,
  answer,
  by,
  type CommandDraft,
  discussingTea,
  minutes,
  noon,
  seconds,
  site,
  withTopics,
} from '#tests/unit/board/boards'

const [ana, bo, mo] = [by('ana'), by('bo'), by('mo')]
const moderate = (board: Board, ...drafts: CommandDraft[]) =>
  drafts.reduce((next, draft) => act(next, mo, draft), board)
const teaIn = (board: Board) => board.topics.get('tea')?.status
const noteOn = (topicId: string) =>
  ({ type: 'add-line', id: `on ${topicId}`, topicId, kind: 'note', text: 'Hot' }) as const

const back = { type: 'set-phase', id: 'step', phase: 'voting', finishTopicId: 'tea', keepUntouched: true } as const
const next = { type: 'next-topic', id: 'step', topicId: 'naps', keepUntouched: true } as const
const close = { type: 'set-phase', id: 'step', phase: 'closed', keepUntouched: true } as const
const undo = { type: 'undo', actId: 'step' } as const

const waiting = moderate(withTopics(), { type: 'propose', id: 'cups', title: 'Cups', details: '' })
const trial = discussingTea(waiting)
const real = moderate(trial, noteOn('cups'))

describe.each([
  { step: back, status: 'open', kind: 'phase-voting' },
  { step: next, status: 'parked', kind: 'skip-topic' },
  { step: { ...next, topicId: 'gone' }, status: 'parked', kind: 'park-topic' },
  { step: close, status: 'parked', kind: 'phase-closed' },
])('$kind', ({ step, status, kind }) => {
  it('keeps an untouched topic on request, in one step that can be undone', () => {
    const after = act(real, mo, step, noon + seconds(59))

    expect(teaIn(after)).toBe(status)
    expect(after.acts.get('step')?.kind).toBe(kind)
    expect(moderate(after, undo)).toMatchObject({ topics: real.topics, current: real.current })
    expect(teaIn(moderate(real, { ...step, keepUntouched: false }))).toBe('discussed')
  })

  it('finishes a topic a minute after its first start, even if it was paused or parked', () => {
    const paused = moderate(real, { type: 'pause-timebox' })
    const unparked = moderate(real, { type: 'park-topic', topicId: 'tea' }, { type: 'unpark-topic', topicId: 'tea' })
    const restarted = act(unparked, mo, { type: 'start-topic', topicId: 'tea' }, noon + seconds(50))

    for (const board of [real, paused, restarted])
      expect(teaIn(act(board, mo, step, noon + minutes(1)))).toBe('discussed')
  })

  it('finishes a topic with a note, also of a merged topic, or with a thumb vote', () => {
    const merged = moderate(waiting, noteOn('cups'), { type: 'merge-topics', topicId: 'cups', intoId: 'tea' })
    const ended = moderate(real, { type: 'end-timebox' })
    const voting = act(ended, site, { type: 'time-up', timeboxId: 'box', endsAt: noon, countedIds: [] })

    for (const board of [moderate(real, noteOn('tea')), discussingTea(merged), voting])
      expect(teaIn(moderate(board, step))).toBe('discussed')
  })
})

it('parks nothing on a board without notes until a topic has run two minutes', () => {
  const napsAfter = (ms: number) =>
    moderate(act(trial, mo, { ...next, id: 'next' }, noon + ms), close).topics.get('naps')

  expect(teaIn(moderate(trial, next))).toBe('discussed')
  expect(napsAfter(seconds(119))?.status).toBe('discussed')
  expect(napsAfter(seconds(120))?.status).toBe('parked')
})

it('forgets a start that was taken back', () => {
  const voting = act(trial, mo, { ...back, id: 'first' }, noon + seconds(50))
  const discussing = act(voting, mo, { type: 'set-phase', phase: 'discussing' }, noon + minutes(5))
  const again = moderate(discussing, { type: 'start-topic', topicId: 'tea' })

  expect(teaIn(act(again, mo, back, noon + minutes(5.5)))).toBe('open')
})

it('decides for each table, and goes back only if all their topics are untouched', () => {
  const split = moderate(trial, { type: 'set-tables', count: 2 }, { type: 'start-topic', topicId: 'cups', table: 2 })
  const noted = moderate(split, noteOn('cups'))
  const statusesOf = ({ topics }: Board) => [...topics.values()].map(({ status }) => status)

  expect(statusesOf(moderate(split, back))).toEqual(['open', 'open', 'open'])
  expect(answer(noted, mo, back)).toBe('topic-in-progress')
  expect(statusesOf(moderate(noted, close))).toEqual(['parked', 'open', 'discussed'])
  expect(moderate(noted, next).acts.get('step')).toMatchObject({ kind: 'skip-topic', table: 1 })
})

describe('Back to the list', () => {
  const returnTea = { type: 'return-topic', id: 'step', topicId: 'tea' } as const
  const discussed = act(moderate(trial, noteOn('tea')), mo, { type: 'finish-topic' }, noon + seconds(20))
  const returned = moderate(discussed, returnTea)

  it('is for moderators, and discussed topics on an open board', () => {
    expect(returned.topics.get('tea')).toMatchObject({ status: 'open', discussedOrder: null, discussedAt: null })
    expect(returned.lines).toBe(discussed.lines)
    expect(answer(discussed, ana, returnTea)).toBe('not-moderator')
    expect(answer(trial, mo, returnTea)).toBe('not-finished')
    expect(answer(moderate(discussed, close), mo, returnTea)).toBe('board-closed')
  })

  it('regains only the votes that weren’t spent since, also on paper', () => {
    const vote = (topicId: string) => ({ type: 'vote', topicId }) as const
    const onPaper = (topicId: string, votes: number) => ({ type: 'set-paper-votes', topicId, votes }) as const
    const early = act(withTopics(aBoard({ votesEach: 1 })), bo, vote('tea'))
    const voted = moderate(early, vote('tea'), { type: 'set-paper-voters', count: 3 }, onPaper('tea', 3))
    const spent = moderate(
      discussingTea(voted),
      { ...back, id: 'again', keepUntouched: false },
      vote('naps'),
      onPaper('naps', 2),
    )
    const after = moderate(spent, returnTea)

    expect(after.ballots.get('bo')).toEqual(new Map([['tea', 1]]))
    expect(after.ballots.get('mo')).toEqual(new Map([['naps', 1]]))
    expect(after.topics.get('tea')?.paperVotes).toBe(1)
    expect(moderate(after, undo)).toMatchObject({ ballots: spent.ballots, topics: spent.topics })
  })

  it('keeps its author from withdrawing it while it has others’ notes', () => {
    const withdraw = { type: 'withdraw-topic', topicId: 'tea' } as const
    const withOwnNote = act(moderate(returned, { type: 'remove-line', lineId: 'on tea' }), ana, noteOn('tea'))

    expect(answer(returned, ana, withdraw)).toBe('has-notes')
    expect(teaIn(act(withOwnNote, ana, withdraw))).toBe('removed')
  })

  it('still takes a takeaway in the closing round', () => {
    const closed = moderate(returned, { ...close, id: 'close' })

    expect(act(closed, bo, { type: 'add-topic-takeaway', topicId: 'tea', text: 'Green' }).lines.size).toBe(2)
  })
})

describe('parkTopicIds', () => {
  const parkTea = { keepUntouched: false, parkTopicIds: ['tea'] }

  it.each([
    { step: next, kind: 'skip-topic' },
    { step: { ...next, topicId: 'gone' }, kind: 'park-topic' },
    { step: close, kind: 'phase-closed' },
  ])('parks the topic however long it ran, as one $kind that can be undone', ({ step, kind }) => {
    for (const now of [noon, noon + minutes(3)]) {
      const after = act(trial, mo, { ...step, ...parkTea }, now)

      expect([teaIn(after), after.acts.get('step')?.kind]).toEqual(['parked', kind])
      expect(moderate(after, undo)).toMatchObject({ topics: trial.topics, current: trial.current })
    }
  })

  it('ignores topics that the command doesn’t end', () => {
    const after = moderate(trial, { ...close, ...parkTea, parkTopicIds: ['naps', 'gone'] })

    expect([...after.topics.values()].map(({ status }) => status)).toEqual(['discussed', 'open', 'open'])
  })
})

it('keeps an author from withdrawing a parked topic with others’ notes, but only if it has run', () => {
  const park = { type: 'park-topic', topicId: 'tea' } as const
  const withdraw = { type: 'withdraw-topic', topicId: 'tea' } as const

  expect(answer(act(moderate(trial, noteOn('tea')), mo, park, noon + seconds(5)), ana, withdraw)).toBe('has-notes')
  expect(teaIn(act(moderate(waiting, noteOn('tea'), park), ana, withdraw))).toBe('removed')
})

describe('a topic that was parked with a note', () => {
  const privately = discussingTea(withTopics(aBoard({ notesHidden: true })))
  const closed = act(moderate(privately, noteOn('tea')), mo, { ...close, parkTopicIds: ['tea'] }, noon + seconds(5))

  it('counts as reached also for those who can’t read the note', () => {
    const view = viewBoard(closed, 'public')

    expect([view.lines, reachedTopicsOf(view).map(({ id }) => id)]).toEqual([[], ['tea']])
  })

  it('lets a reopened board go on with the discussion', () => {
    expect(act(closed, { id: 'mo', moderator: true, started: true }, { type: 'reopen' }).phase).toBe('discussing')
  })
})
