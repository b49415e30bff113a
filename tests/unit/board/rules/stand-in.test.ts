import { expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, type CommandDraft, minutes, noon, site, withTopics } from '#tests/unit/board/boards'

const mo = by('mo')
const bo = { ...by('bo'), standIn: { going: true, awayMs: 60_000 } }
const running = act(withTopics(), mo, { type: 'set-phase', phase: 'voting' })
const lastOf = (board: Board) => [...board.acts.keys()].at(-1) ?? ''
const standing = act(running, bo, { type: 'take-over' }, noon + minutes(2))

it('lets a member with an RSVP stand in after a minute without a moderator, visible to everyone', () => {
  expect(viewBoard(standing, 'public').deputyId).toBe('bo')
  expect([...standing.acts.values()].at(-1)).toMatchObject({ kind: 'take-over', by: 'bo' })
})

it.each([
  ['moderator-is-here', { going: true, awayMs: 59_999 }, 'bo'],
  ['rsvps-only', { going: false, awayMs: 90_000 }, 'bo'],
  ['guests-do-not-moderate', { going: true, awayMs: 90_000 }, 'ana'],
  ['moderates-already', { going: true, awayMs: 90_000 }, 'mo'],
] as const)('refuses with %s', (code, standIn, who) => {
  expect(answer(running, { ...by(who), standIn }, { type: 'take-over' })).toBe(code)
})

it('has one deputy at a time: a second one is refused until the first is gone, too', () => {
  const cy = { ...by('cy'), standIn: { going: true, awayMs: 90_000 } }
  const both = act(running, site, { type: 'join', participantId: 'cy', personId: 'person-cy', name: 'Cy' })
  const first = act(both, bo, { type: 'take-over' }, noon + minutes(2))
  expect(answer(first, cy, { type: 'take-over' }, noon + minutes(2) + 40)).toBe('moderator-is-here')
  expect(act(first, cy, { type: 'take-over' }, noon + minutes(3)).deputy?.id).toBe('cy')
})

it('does not let a deputy appoint or dismiss moderators', () => {
  const deputy = { ...by('bo'), moderator: true }
  const own = { type: 'make-moderator', participantId: 'bo' } as const
  expect(answer(standing, deputy, own)).toBe('not-for-deputies')
  expect(answer(standing, deputy, { type: 'end-moderator', participantId: 'mo' })).toBe('not-for-deputies')
  const kept = act(standing, mo, own)
  expect(act(kept, deputy, { type: 'end-moderator', participantId: 'bo' }).participants.get('bo')?.moderates).toBe(
    false,
  )
})

it('can start a meeting without a moderator, from its start time on', () => {
  const early = { ...by('bo'), standIn: { going: true, awayMs: null } }
  expect(answer(aBoard(), early, { type: 'take-over' })).toBe('not-running')
  const board = act(aBoard(), bo, { type: 'take-over' }, noon + minutes(1))
  expect(act(board, { id: 'bo', moderator: true }, { type: 'set-phase', phase: 'voting' }).stage).toBe('running')
})

it('needs a meeting that is running', () => {
  expect(answer(act(running, mo, { type: 'set-phase', phase: 'closed' }), bo, { type: 'take-over' })).toBe(
    'board-closed',
  )
})

it('does not let a deputy remove moderators, whether of the board or of the event', () => {
  const cy: CommandDraft = { type: 'join', participantId: 'cy', personId: 'person-cy', name: 'Cy' }
  const made = act(act(standing, site, cy), mo, { type: 'make-moderator', participantId: 'cy' })
  const gone: CommandDraft = { type: 'remove-participant', participantId: 'cy' }
  expect(answer(made, { ...by('bo'), moderator: true }, gone)).toBe('not-for-deputies')
  const mos: CommandDraft = { type: 'remove-participant', participantId: 'mo' }
  expect(answer(made, { ...by('bo'), moderator: true, office: new Set(['mo']) }, mos)).toBe('not-for-deputies')
  expect(act(made, mo, gone).participants.get('cy')).toMatchObject({ moderates: false })
})

it('ends once when a moderator returns, and spares whoever stands in by then', () => {
  const back = { type: 'moderator-back', deputyId: 'bo', at: noon + minutes(2) } as const
  const after = act(standing, site, back, noon + minutes(3))
  expect(after.deputy).toBeNull()
  expect([...after.acts.values()].at(-1)).toMatchObject({ kind: 'moderator-back', target: 'bo' })
  expect(answer(after, site, back, noon + minutes(3))).toBe('deputy-gone')
  const again = act(after, bo, { type: 'take-over' }, noon + minutes(5))
  expect(answer(again, site, back, noon + minutes(6))).toBe('deputy-gone')
})

it('also ends on a closed board', () => {
  const closed = act(
    standing,
    { ...by('bo'), moderator: true },
    { type: 'set-phase', phase: 'closed' },
    noon + minutes(9),
  )
  const after = act(closed, site, { type: 'moderator-back', deputyId: 'bo', at: noon + minutes(2) }, noon + minutes(10))
  expect(after.deputy).toBeNull()
  expect(act(after, mo, { type: 'undo', actId: lastOf(closed) }, noon + minutes(11))).toMatchObject({
    stage: 'running',
    deputy: null,
  })
})

it('keeps earlier acts undoable after it ends, but does not let the deputy back in', () => {
  const deputy = { ...by('bo'), moderator: true }
  const parked = act(standing, deputy, { type: 'park-topic', topicId: 'tea' }, noon + minutes(3))
  const back = { type: 'moderator-back', deputyId: 'bo', at: noon + minutes(2) } as const
  const after = act(parked, site, back, noon + minutes(4))
  expect(answer(after, mo, { type: 'undo', actId: lastOf(after) })).toBe('not-the-last-act')
  expect(viewBoard(after, 'moderator').undoable).toBe(lastOf(parked))
  const once = act(after, mo, { type: 'undo', actId: lastOf(parked) }, noon + minutes(5))
  expect(once.topics.get('tea')?.status).toBe('open')
  const twice = act(once, mo, { type: 'undo', actId: viewBoard(once, 'moderator').undoable ?? '' }, noon + minutes(5))
  expect(twice).toMatchObject({ phase: 'collecting', deputy: null })
})

it('can be undone by the deputy, which restores the one before', () => {
  const cy = { ...by('cy'), standIn: { going: true, awayMs: 90_000 } }
  const both = act(standing, site, { type: 'join', participantId: 'cy', personId: 'person-cy', name: 'Cy' })
  const second = act(both, cy, { type: 'take-over' }, noon + minutes(5))
  const first = act(second, { ...cy, moderator: true }, { type: 'undo', actId: lastOf(second) }, noon + minutes(6))
  expect(first.deputy?.id).toBe('bo')
  expect(viewBoard(first, 'moderator').undoable).toBe(lastOf(standing))
})

it('ends when the deputy is removed from the board', () => {
  expect(act(standing, mo, { type: 'remove-participant', participantId: 'bo' }).deputy).toBeNull()
})

it('is open to everyone, including guests, after three minutes without a moderator', () => {
  const guest = (awayMs: number) => ({ ...by('ana'), standIn: { going: false, awayMs } })
  expect(answer(running, guest(179_999), { type: 'take-over' })).toBe('guests-do-not-moderate')
  const board = act(running, guest(180_000), { type: 'take-over' }, noon + minutes(4))
  expect(board.deputy?.id).toBe('ana')
  expect(
    answer(running, { ...by('bo'), standIn: { going: false, awayMs: 180_000 } }, { type: 'take-over' }),
  ).toHaveLength(1)
})
