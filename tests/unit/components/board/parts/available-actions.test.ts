import { describe, expect, it } from 'vitest'
import { nextStepOf } from '#components/board/bar/next-step.tsx'
import type { BoardState } from '#components/board/live/store.ts'
import { type BoardAction, commandOfAction, isBoardAction, undoableActOf } from '#components/board/parts/actions.ts'
import { shortcuts } from '#components/board/shortcuts/shortcut-keys.ts'
import type { Board, Phase } from '#domains/board/model/state'
import { aBoard, act, by, discussingTea, votingOnTea, withTopics } from '#tests/unit/board/boards'
import { storeOf } from '#tests/unit/components/board/support/board-store'

const mo = by('mo')
const stateOf = (who: string | null, board: Board) => storeOf(who, board).get()
const inPhase = (phase: Phase, board = withTopics()) => act(board, mo, { type: 'set-phase', phase })
const paused = act(discussingTea(), mo, { type: 'pause-timebox' })
const lastTopic = act(discussingTea(), mo, { type: 'park-topic', topicId: 'naps' })

const all = [...shortcuts().map(({ action }) => action ?? ''), 'finish'].filter(isBoardAction)
const offered = (state: BoardState) => new Set(all.filter((action) => commandOfAction(action, state)))
const phases = ['phase-collecting', 'phase-voting', 'phase-discussing']
const thumbs = ['thumb-up', 'thumb-sideways', 'thumb-down']
const timer = ['start-or-pause', 'minute-more', 'minute-less', 'start-thumb-vote']
const endings = ['next-topic', 'finish', 'park']

it.each([
  ['while collecting', withTopics(), [], phases],
  ['while voting', inPhase('voting'), ['done'], phases],
  ['between topics', inPhase('discussing'), [], [...phases, 'start-or-pause']],
  ['while the timer runs', discussingTea(), ['hand'], [...phases, ...timer, ...endings]],
  ['while it is paused', paused, ['hand'], [...phases, ...timer, ...endings]],
  ['when time is up', votingOnTea(), ['hand', ...thumbs], [...phases, ...endings, 'more-time']],
  [
    'with real thumbs',
    votingOnTea(discussingTea(withTopics(aBoard({ realThumbs: true })))),
    ['hand'],
    [...phases, ...endings, 'more-time'],
  ],
  ['on a closed board', inPhase('closed'), [], []],
])('offers each role its actions %s', (_, board, forEveryone, forModerators) => {
  expect(offered(stateOf('ana', board))).toEqual(new Set(forEveryone))
  expect(offered(stateOf('mo', board))).toEqual(new Set([...forEveryone, ...forModerators]))
})

it('offers visitors and removed people neither a hand nor "done"', () => {
  for (const board of [inPhase('voting'), discussingTea()]) {
    const removed = act(board, mo, { type: 'remove-participant', participantId: 'bo' })
    expect([...offered(stateOf(null, board)), ...offered(stateOf('bo', removed))]).toEqual([])
  }
})

const raised = act(discussingTea(), mo, { type: 'raise-hand', participantId: 'mo' })

it.each<[BoardAction, object, Board]>([
  ['start-or-pause', { type: 'start-topic', topicId: 'naps' }, act(paused, mo, { type: 'finish-topic' })],
  ['start-or-pause', { type: 'resume-timebox', timeboxId: 'box' }, paused],
  ['next-topic', { type: 'finish-topic', timeboxId: 'box' }, lastTopic],
  ['skip', { type: 'finish-topic', timeboxId: 'box', parkTopicIds: ['tea'] }, lastTopic],
  ['hand', { type: 'lower-hand', participantId: 'mo' }, raised],
  ['next-speaker', { type: 'call-on', participantId: null }, act(raised, mo, { type: 'call-on', participantId: 'mo' })],
  ['done', { done: false }, act(inPhase('voting'), mo, { type: 'set-done', done: true })],
])('turns %s into %o where that applies', (action, command, board) => {
  expect(commandOfAction(action, stateOf('mo', board))).toMatchObject(command)
})

it.each([
  ['Invite people', { dialog: { kind: 'invite' } }, aBoard()],
  ['Start voting', { action: 'phase-voting' }, withTopics()],
  ['Start the discussion', { action: 'phase-discussing' }, inPhase('voting')],
  ['Start (5 minutes)', { action: 'start-or-pause' }, inPhase('discussing')],
  ['Next topic', { action: 'next-topic' }, discussingTea()],
  ['Finish topic', { action: 'next-topic' }, lastTopic],
  ['Closing round', { dialog: { kind: 'close' } }, act(lastTopic, mo, { type: 'finish-topic' })],
])('has "%s" as the moderator’s next step', (label, step, board) => {
  expect(nextStepOf(stateOf('mo', board))).toEqual({ label, ...step })
})

describe('in a split room', () => {
  const split = (board: Board) => act(board, mo, { type: 'set-tables', count: 2 })
  const seated = (who: string, table: number, board: Board) =>
    stateOf(who, act(split(board), by(who), { type: 'sit', table }))
  const running = (table: number, board: Board) => ({ ...seated('ana', table, board), runsTable: table })

  it('needs a table for a thumb or a hand, but not to lower a hand', () => {
    const handUp = act(discussingTea(), by('ana'), { type: 'raise-hand', participantId: 'ana' })
    expect(offered(stateOf('ana', split(votingOnTea())))).toEqual(new Set())
    expect(offered(seated('ana', 1, votingOnTea()))).toEqual(new Set(['hand', ...thumbs]))
    expect(commandOfAction('hand', stateOf('ana', split(handUp)))?.type).toBe('lower-hand')
  })

  it('gives whoever runs a table its timer, and nothing of the moderator’s or of another table', () => {
    expect(offered(running(1, discussingTea()))).toEqual(new Set(['hand', ...timer, 'next-topic', 'finish']))
    expect(offered(running(2, discussingTea()))).toEqual(new Set(['start-or-pause']))
    expect(offered({ ...seated('ana', 1, discussingTea()), runsTable: 2 })).toEqual(new Set(['hand']))
  })

  it('lets them undo what happened at their table only', () => {
    const board = act(split(discussingTea()), by('ana'), { type: 'sit', table: 1 })
    const undoable = (after: Board) => undoableActOf({ ...stateOf('ana', after), runsTable: 1 })
    expect(undoable(act(board, by('ana'), { type: 'finish-topic' }))).toMatchObject({ table: 1 })
    expect(undoable(act(board, mo, { type: 'remove-participant', participantId: 'bo' }))).toBeUndefined()
  })

  it('suggests closing only to the moderator, and not while another table talks', () => {
    expect(nextStepOf(running(1, discussingTea()))?.label).toBe('Next topic')
    expect(nextStepOf(running(1, act(lastTopic, mo, { type: 'finish-topic' })))).toBeNull()
    expect(nextStepOf(seated('mo', 2, lastTopic))).toBeNull()
  })
})

it('offers no Undo for starting a thumb vote', () => {
  const undoableAfter = (type: 'pause-timebox' | 'end-timebox') =>
    undoableActOf(stateOf('mo', act(discussingTea(), mo, { type })))

  expect([undoableAfter('pause-timebox')?.kind, undoableAfter('end-timebox')]).toEqual(['pause-timebox', undefined])
})
