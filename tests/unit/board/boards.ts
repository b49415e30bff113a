import { applyEvents, type BoardActor, decide } from '#domains/board/decide/decide'
import type { SystemCommand } from '#domains/board/decide/people'
import type { BoardEvent } from '#domains/board/model/board-events'
import type { BoardCommand } from '#domains/board/model/schema'
import { type Board, type Instant, newBoard, type Settings } from '#domains/board/model/state'
import { type Aimed, aimsOf } from '#tests/unit/board/aims'

type WithoutId<C> = C extends unknown ? Omit<Aimed<C>, 'id'> & { id?: string } : never

/** A command without an id. If it is about the current topic, timebox or clock, it need not name it. */
export type CommandDraft = WithoutId<BoardCommand | SystemCommand>

export const noon: Instant = Date.UTC(2026, 10, 12, 12)
export const seconds = (count: number): number => count * 1000
export const minutes = (count: number): number => seconds(count * 60)

export const eventTomorrow = { startsAt: '2026-11-13T12:00:00Z', endsAt: '2026-11-13T13:00:00Z', hasTime: true }

export const settings: Settings = {
  votesEach: 3,
  stacking: false,
  votesHidden: true,
  votesNamed: false,
  topicsHidden: false,
  authorsHidden: false,
  selfVotes: true,
  notesHidden: false,
  chathamHouse: false,
  earlyVoting: true,
  realThumbs: false,
  admission: 'guests',
  ladder: [300, 180],
  romanVoteSeconds: 20,
}

export const site: BoardActor = { system: true }
export const by = (id: string): BoardActor => ({ id, moderator: id === 'mo' })

let made = 0
/** Completes a command with an id and the current topic, timebox or clock. */
export function command(board: Board, draft: CommandDraft): BoardCommand | SystemCommand {
  made += 1
  return { id: `command-${made}`, ...aimsOf(draft.type, board), ...draft } as BoardCommand | SystemCommand
}

/** A new board that Ana (a guest, if guests are allowed), Bo and the moderator Mo have joined. */
export function aBoard(changes: Partial<Settings> = {}): Board {
  const empty = newBoard({ ...settings, ...changes }, noon)
  const ana: CommandDraft = { type: 'join', participantId: 'ana', personId: null, name: 'Ana' }
  const bo: CommandDraft = { type: 'join', participantId: 'bo', personId: 'person-bo', name: 'Bo' }
  const mo: CommandDraft = { type: 'join', participantId: 'mo', personId: 'person-mo', name: 'Mo' }
  const orders = empty.settings.admission === 'guests' ? [ana, bo, mo] : [bo, mo]
  return orders.reduce((board, draft) => act(board, site, draft), empty)
}

/**
 * The events of a command, or the code of its refusal. Leaves out the entry in the moderator log, which acts.test.ts
 * checks.
 */
export function answer(board: Board, who: BoardActor, draft: CommandDraft, now: Instant = noon): BoardEvent[] | string {
  const result = decide(board, command(board, draft), who, now)
  return result.ok ? result.value.filter(({ type }) => type !== 'acted') : result.failure.code
}

/** The board after a command, which must be accepted. */
export function act(board: Board, who: BoardActor, draft: CommandDraft, now: Instant = noon): Board {
  const result = decide(board, command(board, draft), who, now)
  if (!result.ok) throw new Error(`${draft.type} was refused: ${result.failure.code}`)
  return applyEvents(board, result.value, now)
}

/** Everyone on the board has taken part in the meeting. */
export function attended(board: Board): Board {
  const attend = (so: Board, participantId: string) =>
    act(so, site, { type: 'attend', participantId, occasion: 'meeting' })
  return [...board.participants.keys()].reduce(attend, board)
}

/** Ana has proposed Tea, Bo has proposed Naps. */
export function withTopics(board: Board = aBoard()): Board {
  const tea = act(board, by('ana'), { type: 'propose', id: 'tea', title: 'Tea', details: '' })
  return act(tea, by('bo'), { type: 'propose', id: 'naps', title: 'Naps', details: 'Short ones' })
}

/** Tea has been discussed since noon, in the timebox with the id `box`. */
export function discussingTea(board: Board = withTopics()): Board {
  const ready = act(board, by('mo'), { type: 'set-phase', phase: 'discussing' })
  return act(ready, by('mo'), { type: 'start-topic', topicId: 'tea', id: 'box' })
}

/** Time for Tea is up: the Roman vote has been open since 12:05. */
export function votingOnTea(board: Board = discussingTea()): Board {
  const end = noon + minutes(5)
  return act(board, site, { type: 'time-up', timeboxId: 'box', endsAt: end, countedIds: ['ana', 'bo', 'mo'] }, end)
}

/** The same with Roman votes that stay open until the moderator decides. */
export function untilDecided(board: Board): Board {
  const rounds = new Map([...board.rounds].map(([id, round]) => [id, { ...round, endsAt: null }]))
  return { ...board, rounds, settings: { ...board.settings, romanVoteSeconds: 0 } }
}
