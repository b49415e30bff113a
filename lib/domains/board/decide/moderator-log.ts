import { mayUndo, undoDataOf } from '#domains/board/evolve/undo'
import type { BoardEvent } from '#domains/board/model/board-events'
import { type RefusalCode, refuse } from '#domains/board/model/refusals'
import type { BoardCommand } from '#domains/board/model/schema'
import {
  type Board,
  type Hideable,
  type Id,
  type Instant,
  type Phase,
  votesAreHidden,
} from '#domains/board/model/state'
import { tableNumberOf, tableStateOf } from '#domains/board/model/tables'
import { accessTo, type LoggedCommand } from '#domains/board/rules/access'
import { ok, type Result } from '#lib/result'
import { evolveWithHiddenVotes } from './hidden-votes.ts'
import type { SystemCommand } from './people.ts'

/** Prepends the event that adds a moderator's action to the log, with the data for undoing it. */
export function withModeratorLogEntry(
  board: Board,
  command: Logged,
  by: Id,
  events: BoardEvent[],
  at: Instant,
): BoardEvent[] {
  if (events.length === 0) return events
  const kind = logEntryKindOf(command, board, events.reduce(evolveWithHiddenVotes, board))
  const others = othersAffectedBy(command, events)
  const affected = { target: logEntryTargetOf(command), ...(others.length > 0 && { others }) }
  const act = { kind, by: by || null, ...affected, ...logFieldsOfParking(command, events) }
  if (accessTo(command.type).noUndo) return [{ type: 'acted', actId: command.id, ...act, undo: null, at }, ...events]
  // A phase change belongs to no table, even if its first event does (closing the board finishes each table's topic).
  const [first] = events
  const table = command.type !== 'set-phase' && first && 'table' in first ? { table: first.table } : {}
  return withUndoableLogEntry(board, { id: command.id, ...act, ...table }, events, at)
}

/**
 * Prepends a log entry with the data for undo. Undo does not reopen a thumb vote, since everyone has seen the result.
 * After the undo, the vote's outcome no longer takes effect automatically: the moderator decides.
 */
export function withUndoableLogEntry(
  board: Board,
  act: LogEntryFields,
  events: BoardEvent[],
  at: Instant,
): BoardEvent[] {
  const undo = undoDataOf(board, events.reduce(evolveWithHiddenVotes, board))
    .filter(({ path: [key, , field], from }) => !(key === 'rounds' && field === 'closedAt' && from === null))
    .map((place) => (place.path.at(-1) === 'actsAt' ? { ...place, from: null } : place))
  const { id: actId, ...done } = act
  return [{ type: 'acted', actId, ...done, undo, at }, ...events]
}

type LogEntryFields = { id: Id; kind: ActKind; by: Id | null; target: Id | null; others?: Id[]; table?: number }

/**
 * Ends the acting moderator's role because a moderator is back, even on a closed board. Refused if the acting moderator
 * has changed since. The log entry cannot be undone, and does not prevent undoing earlier entries.
 */
export function decideEndActingModerator(
  board: Board,
  command: Extract<SystemCommand, { type: 'moderator-back' }>,
  at: Instant,
): Result<BoardEvent[]> {
  const { id, deputyId, at: since } = command
  if (board.deputy?.id !== deputyId || board.deputy.at !== since) return refuse('deputy-gone')
  const act = { actId: id, kind: 'moderator-back' satisfies ActKind, by: null, target: deputyId, undo: null }
  return ok([
    { type: 'acted', ...act, at },
    { type: 'deputy-set', deputyId: null, at },
  ])
}

/** Refuses an undo if the values that the action changed have changed again since. */
export function checkUndoConflict(board: Board, command: BoardCommand): RefusalCode | null {
  if (command.type !== 'undo') return null
  const last = board.acts.get(command.actId)
  return last && mayUndo(board, last) ? null : 'changed-since'
}

/** The events that undo an action. If the undo reveals hidden votes, a `show-votes` entry is logged too. */
export function decideUndo(board: Board, command: UndoCommand, by: Id, at: Instant): BoardEvent[] {
  const { actId } = command
  const last = board.acts.get(actId)
  const leftMs =
    last?.kind === 'pause-timebox' ? tableStateOf(board, tableNumberOf(last)).current?.timebox.leftMs : null
  const end = leftMs ? { endsAt: at + leftMs } : {}
  const undone: BoardEvent = { type: 'undone', actId, by: by || null, ...end, whole: true, at }
  if (!revealsVotes(board, evolveWithHiddenVotes(board, undone))) return [undone]
  const act = { actId: command.id, kind: 'show-votes' satisfies ActKind, by: by || null, target: null, undo: null }
  return [{ type: 'acted', ...act, at }, undone]
}

type UndoCommand = Extract<BoardCommand, { type: 'undo' }>

const revealsVotes = (before: Board, after: Board) => votesAreHidden(before) && !votesAreHidden(after)

type Logged = LoggedCommand | Extract<BoardCommand, { type: 'remove-line' | 'edit-topic' }>

/** The kinds of entries in the moderator log. components/board/dialogs/moderator-log-texts.ts has a sentence for each. */
export type ActKind =
  | Exclude<Logged['type'], 'set-phase' | 'hide' | 'restore'>
  | `phase-${Phase}`
  | `${'hide' | 'restore'}-${Hideable}`
  | `${'drop' | 'carry'}-topics`
  | `${'show' | 'hide'}-votes`
  | 'shorten-timebox'
  | 'skip-topic'
  | `vote-${'continued' | 'moved-on'}`
  | 'moderator-back'
  | 'auto-closed'

function logEntryKindOf(command: Logged, before: Board, after: Board): ActKind {
  switch (command.type) {
    case 'set-phase':
      return `phase-${command.phase}`
    case 'change-settings':
      if (revealsVotes(before, after)) return 'show-votes'
      return revealsVotes(after, before) ? 'hide-votes' : command.type
    case 'extend-timebox':
      return command.seconds > 0 ? 'extend-timebox' : 'shorten-timebox'
    case 'hide':
    case 'restore':
      return `${command.type}-${command.what}`
    case 'drop-topic':
    case 'carry-topic':
      return command.topicId === null ? `${command.type}s` : command.type
    default:
      return command.type
  }
}

/** What differs in the entry of a command that parked a topic instead of finishing it. */
function logFieldsOfParking({ type }: Logged, [first]: BoardEvent[]): { kind?: ActKind; target?: Id } {
  if (first?.type !== 'topic-parked') return {}
  if (type === 'next-topic') return { kind: 'skip-topic' }

  return type === 'set-phase' ? { target: first.topicId } : { kind: 'park-topic', target: first.topicId }
}

function logEntryTargetOf(command: Logged): Id | null {
  if ('topicId' in command) return command.topicId
  if ('participantId' in command) return command.participantId
  if ('targetId' in command) return command.targetId
  if ('lineId' in command) return command.lineId
  return null
}

function othersAffectedBy(command: Logged, events: BoardEvent[]): Id[] {
  if (command.type === 'merge-topics') return [command.intoId]

  return events.flatMap((event) => (event.type === 'let-in' || event.type === 'turned-down' ? event.participantId : []))
}
