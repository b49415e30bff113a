import { expect, it } from 'vitest'
import { type BoardState, createBoardStore, type Viewer } from '#components/board/live/store.ts'
import { joinButtonLabelOf, joinPromptTitleOf } from '#components/board/seat/join-prompt-texts.ts'
import { needsSeat } from '#components/board/seat/people.ts'
import { type BoardView, viewBoard } from '#domains/board/view/view'
import { dayMs, hourMs, minuteMs } from '#lib/time/lengths'
import { noon, withTopics } from '#tests/unit/board/boards'

type Scene = { startsIn?: number; viewer?: Partial<Viewer>; view?: Partial<BoardView> }

/** A visitor's page, by default two weeks before the event. */
function stateOf({ startsIn = 14 * dayMs, viewer, view }: Scene): BoardState {
  const [startsAt, endsAt] = [new Date(noon + startsIn).toISOString(), new Date(noon + startsIn + hourMs).toISOString()]
  const meeting = {
    title: 'Tea',
    startsAt,
    endsAt,
    timeZone: 'UTC',
    offsets: { firstMs: 0, changes: [] },
    hasTime: true,
  }
  const first = { view: { ...viewBoard(withTopics(), 'public'), ...view }, me: null, present: 1, meeting }

  return createBoardStore(first, { member: null, going: false, moderator: false, ...viewer }, () => noon).get()
}

const member = { id: 'mia', name: 'Mia' }

it.each<[string, Scene, boolean]>([
  ['a visitor before the event', {}, true],
  ['a member without an RSVP', { viewer: { member } }, true],
  ['someone with an RSVP', { viewer: { hasRsvp: true } }, false],
  ['a moderator', { viewer: { member, moderator: true } }, false],
  ['a walk-in once the event is live', { startsIn: 5 * minuteMs }, false],
  ['a visitor after the event', { startsIn: -dayMs }, false],
  ['a visitor in an early discussion', { view: { stage: 'running', phase: 'discussing' } }, false],
  ['a visitor of a canceled event', { view: { cancelled: true } }, false],
  ['a visitor of a board that closed early', { view: { stage: 'closed', phase: 'closed' } }, false],
])('whether the bar tells %s that they have no seat', (_who, scene, isTold) => {
  expect(needsSeat(stateOf(scene))).toBe(isTold)
})

it.each([
  ['vote', 'Add your name to vote', 'Vote', 'Join to vote'],
  ['propose', 'Add your name to propose', 'Propose', 'Join to take part'],
  ['carry-in', 'Add your name', 'Continue', 'Join to take part'],
])('asks for a name before “%s”, and says Join only once the event is live', (type, title, button, liveTitle) => {
  const textsOf = (scene: Scene) => {
    const state = { ...stateOf(scene), joinFor: { type } } as BoardState
    return [joinPromptTitleOf(state), joinButtonLabelOf(state)]
  }

  expect(textsOf({})).toEqual([title, button])
  expect(textsOf({ startsIn: 0 })).toEqual([liveTitle, 'Join'])
})

it('doesn’t promise to propose a topic without a name, which needs a second press', () => {
  const state = { ...stateOf({}), joinFor: { type: 'propose', anonymous: true } } as BoardState

  expect([joinPromptTitleOf(state), joinButtonLabelOf(state)]).toEqual(['Add your name', 'Continue'])
})
