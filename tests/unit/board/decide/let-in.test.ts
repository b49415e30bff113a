import { describe, expect, it } from 'vitest'
import { logEntryText } from '#components/board/dialogs/moderator-log-texts.ts'
import { buildBoardLookupMaps } from '#components/board/live/board-lookup-maps.ts'
import type { Board } from '#domains/board/model/state'
import type { ViewKind } from '#domains/board/rules/policy'
import { viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, attended, by, type CommandDraft, eventTomorrow, site } from '#tests/unit/board/boards'

const [bo, mo] = [by('bo'), by('mo')]
const letIn = (...participantIds: string[]) => ({ type: 'let-in', participantIds }) as const
const turnDown = (...participantIds: string[]) => ({ type: 'turn-down', participantIds }) as const
const close: CommandDraft = { type: 'set-phase', phase: 'closed' }

/** Bo and Mo read the private notes. Ana, Cy and Di wait. */
function threeWaiting(): Board {
  const arrival = { belongs: true, letIn: false }
  const arrivals: CommandDraft[] = [
    { type: 'join', participantId: 'cy', personId: null, name: 'Cy' },
    { type: 'join', participantId: 'di', personId: 'person-di', name: 'Di' },
    { type: 'arrive', participantId: 'bo', arrival },
    { type: 'arrive', participantId: 'mo', arrival },
  ]
  return attended(arrivals.reduce((board, draft) => act(board, site, draft), aBoard({ notesHidden: true })))
}

const withoutAna = () => act(threeWaiting(), mo, turnDown('ana'))
const waiting = (board: Board, kind: ViewKind = 'moderator') =>
  viewBoard(board, kind).people.flatMap(({ id, waits }) => (waits ? id : []))
const readers = ({ participants }: Board) => [...participants.values()].flatMap(({ id, letIn }) => (letIn ? id : []))

function logOf(board: Board, kind: ViewKind): string[] {
  const view = viewBoard(board, kind)
  return view.acts.map((entry) => logEntryText(entry, buildBoardLookupMaps(view)).replace(/[\u2068\u2069]/g, ''))
}

describe('turning a name down', () => {
  it('is for moderators, also on a closed board, and takes the name off every list', () => {
    expect(answer(threeWaiting(), bo, turnDown('ana'))).toBe('not-moderator')
    expect(answer(threeWaiting(), mo, turnDown('nobody'))).toBe('no-such-participant')

    const board = act(act(threeWaiting(), mo, close), mo, turnDown('ana', 'di'))
    expect([waiting(board), waiting(board, 'participant'), readers(board)]).toEqual([['cy'], ['cy'], []])
  })

  it('skips someone who was let in meanwhile, or turned down already', () => {
    expect(answer(act(withoutAna(), bo, letIn('cy')), mo, turnDown('ana', 'bo', 'cy'))).toEqual([])
  })

  it('holds against a page that still shows the name', () => {
    for (const sender of [bo, mo]) {
      expect(readers(act(withoutAna(), sender, letIn('ana', 'cy', 'di')))).toEqual(['cy', 'di'])
      expect(answer(withoutAna(), sender, letIn('ana'))).toBe('turned-down')
    }
  })

  it('is taken back only by a moderator who says so', () => {
    const anyway = { ...letIn('ana'), evenIfTurnedDown: true } as const
    expect(answer(withoutAna(), bo, anyway)).toBe('not-moderator')

    const board = act(withoutAna(), mo, anyway)
    expect(readers(board)).toEqual(['ana'])
    expect(JSON.stringify(viewBoard(board, 'moderator').people)).not.toContain('turnedDown')
  })

  it('outlasts signing in and starting over, but not a postponed event', () => {
    const merged = act(withoutAna(), site, { type: 'claim-guest', guestId: 'ana', personId: 'person-di', name: 'Di' })
    expect(waiting(merged)).toEqual(['cy'])
    expect(logOf(merged, 'moderator')).toEqual(['Mo turned down Di, who waited to read the notes'])

    const again = act(act(withoutAna(), mo, close), { ...mo, meeting: eventTomorrow }, { type: 'start-over' })
    expect(waiting(attended(again))).toEqual(['cy', 'di'])
    expect(waiting(attended(act(withoutAna(), site, { type: 'clear-attendance' })))).toEqual(['ana', 'cy', 'di'])
  })
})

describe('the log', () => {
  const answered = () => act(withoutAna(), bo, letIn('ana', 'cy', 'di'))

  it('tells moderators who was let in or turned down, and by whom', () => {
    expect(logOf(answered(), 'moderator')).toEqual([
      'Mo turned down Ana, who waited to read the notes',
      'Bo let Cy and Di read the notes',
    ])
  })

  it.each(['participant', 'onlooker', 'public'] as const)('names no one in the %s’s view', (kind) => {
    const { acts, people } = viewBoard(answered(), kind)
    expect(JSON.stringify(acts)).not.toMatch(/"(ana|bo|cy|di|mo)"/)
    expect(JSON.stringify(people)).not.toContain('turnedDown')
    expect(logOf(answered(), kind)).toEqual([
      'A moderator turned down someone, who waited to read the notes',
      'Someone let people read the notes',
    ])
  })

  it('loses the name of someone who is erased', () => {
    const board = act(answered(), site, { type: 'forget', participantIds: ['bo', 'di'], words: false })
    expect(logOf(board, 'moderator').at(-1)).toBe('Someone let Cy and someone read the notes')
  })

  it('follows a guest who let someone in, and then signed in', () => {
    const board = act(act(threeWaiting(), mo, letIn('ana')), by('ana'), letIn('cy'))
    const merged = act(board, site, { type: 'claim-guest', guestId: 'ana', personId: 'person-di', name: 'Di' })
    expect(logOf(merged, 'moderator')).toEqual(['Mo let Di read the notes', 'Di let Cy read the notes'])
  })
})
