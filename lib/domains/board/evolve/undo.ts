import type { BoardEvent } from '#domains/board/model/board-events'
import { withEntry, withFields, withoutEntry } from '#domains/board/model/immutable-maps'
import { type Act, type Board, type Id, type UndoData, votesSpent } from '#domains/board/model/state'
import { tableNumberOf } from '#domains/board/model/tables'
import { commandTypesWhere } from '#domains/board/rules/access'
import { isNextTopicEntry } from '#domains/board/rules/going-back'
import { totalVotesCastBy, votesConflictWithSettings } from '#domains/board/rules/votes'
import { withoutHandsAndSpeaker } from './discussion.ts'
import { cleanUpAfterUndo, enforceVoteLimits, revertMerges } from './repair-votes-after-undo.ts'

// A moderator's action is undone by restoring the fields that it changed. This works for every kind of action, and also
// detects whether those fields have changed since.

/** How many of the latest log entries keep their undo data. Board-wide entries and each table's are counted apart. */
const MAX_UNDOABLE = 20
const MAX_LOG_ENTRIES = 300

/** The board's maps in which undo compares each row field by field. Names and texts are never undone. */
const COMPARED_BY_FIELD = ['topics', 'lines', 'participants', 'rounds', 'otherTables'] as const
const TEXT_FIELDS: ReadonlySet<string> = new Set(['title', 'details', 'text', 'name'])
/** The board's maps in which undo compares whole entries: a participant's ballot, or the votes of a merged topic. */
const COMPARED_BY_ENTRY = ['ballots', 'merged'] as const
type NotUndone = 'version' | 'lastAt' | 'acts' | 'tableCount' | 'tableNames'
/** The board's fields that undo compares as single values. */
const SCALARS = Object.keys({
  ...{ stage: true, phase: true, proposing: true, voting: true, sealed: true, settings: true, locked: true },
  ...{ closedAt: true, clock: true, lot: true, codeNumber: true, paperVoters: true, speakerId: true, deputy: true },
  current: true,
} satisfies Record<
  Exclude<keyof Board, (typeof COMPARED_BY_FIELD | typeof COMPARED_BY_ENTRY)[number] | NotUndone>,
  true
>)

type AnyFields = Record<string, unknown>

/** The fields that differ, with their old and new values. Omits texts and the moderator log. */
export function undoDataOf(before: Board, after: Board): UndoData {
  const changes: { path: string[]; from: unknown; to: unknown }[] = []
  const record = (path: string[], from: unknown, to: unknown) => {
    if (from !== to && JSON.stringify(from) !== JSON.stringify(to))
      changes.push({ path, from: from ?? null, to: to ?? null })
  }
  const was = before as unknown as AnyFields
  const is = after as unknown as AnyFields
  for (const key of SCALARS) record([key], was[key], is[key])
  for (const key of COMPARED_BY_ENTRY) {
    if (before[key] === after[key]) continue
    for (const id of new Set([...before[key].keys(), ...after[key].keys()]))
      record([key, id], toJsonValue(before[key].get(id)), toJsonValue(after[key].get(id)))
  }
  for (const key of COMPARED_BY_FIELD) {
    if (before[key] === after[key]) continue
    for (const [id, row] of after[key] as ReadonlyMap<Id, object>)
      recordRowChanges(record, key, id, before[key].get(id), row)
  }
  return changes
}

function recordRowChanges(
  record: (path: string[], from: unknown, to: unknown) => void,
  key: string,
  id: Id,
  before: object | undefined,
  after: object,
): void {
  // Skips new rows, since no undoable action creates one.
  if (!before || before === after) return
  const was = before as AnyFields
  const is = after as AnyFields
  for (const field of Object.keys(after))
    if (!TEXT_FIELDS.has(field)) record([key, id, field], toJsonValue(was[field]), toJsonValue(is[field]))
}

/**
 * Whether a moderator's action can be undone. The values that it changed must still be the same, and after the undo all
 * votes must fit the limits and voting rules. Changed votes block only the undo of a vote reset. For other actions they
 * are ignored, because a refusal would reveal that votes have changed.
 */
export function mayUndo(board: Board, act: Act): boolean {
  if (!act.undo) return false

  const start = withoutHandsOfNextTopic(board, act)
  const compared = act.undo.filter((change) => !isVoteChange(change) || act.kind === 'fresh-ballots')
  if (!compared.every((change) => isDoneMark(change) || isUnchangedSince(start, change))) return false

  const back = withActionUndone(board, act.id, true)
  if (votesConflictWithSettings(board, back.settings)) return false
  return ![...back.ballots.keys()].some((id) => votesSpent(back, id) > back.settings.votesEach)
}

/**
 * People raise their hands as soon as a topic starts. Those hands and the new speaker must neither block the undo of
 * `next-topic` nor join the queue of the earlier topic.
 */
function withoutHandsOfNextTopic(board: Board, act: Act): Board {
  return isNextTopicEntry(act) ? withoutHandsAndSpeaker(board, tableNumberOf(act)) : board
}

type FieldChange = UndoData[number]
const isVoteChange = ({ path: [key = ''] }: FieldChange) => (COMPARED_BY_ENTRY as readonly string[]).includes(key)
/** A browser sets this mark by itself as soon as voting opens, so it must not block an undo. */
const isDoneMark = ({ path: [key, , field] }: FieldChange) => key === 'participants' && field === 'done'
const isUnchangedSince = (board: Board, { path, to }: FieldChange) =>
  canonicalJson(boardValueAtPath(board, path)) === canonicalJson(to)

/** Sorts keys and entries so that equal values match: the database returns votes in any order, and reorders keys. */
function canonicalJson(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  // Lists of pairs come from maps (see `toJsonValue`), so their order does not matter.
  if (Array.isArray(value)) {
    const items = value.map(canonicalJson)
    return `[${(value.every(Array.isArray) ? items.toSorted() : items).join()}]`
  }
  const fields = Object.entries(value).map(([key, inner]) => `${JSON.stringify(key)}:${canonicalJson(inner)}`)
  return `{${fields.toSorted().join()}}`
}

function boardValueAtPath(board: Board, [key = '', id, field]: readonly string[]): unknown {
  const value = (board as unknown as AnyFields)[key]
  if (id === undefined) return value ?? null
  const row = (value as ReadonlyMap<Id, unknown>).get(id)
  if (field !== undefined) return toJsonValue((row as AnyFields | undefined)?.[field]) ?? null
  return toJsonValue(row) ?? null
}

function restoreOldValues(board: Board, undo: UndoData): Board {
  const next = { ...board } as unknown as Record<string, ReadonlyMap<Id, unknown>>
  for (const { path, from } of undo) {
    const [key = '', id, field] = path
    if (id === undefined) next[key] = from as never
    else {
      const rows = next[key] ?? new Map()
      if (field !== undefined)
        next[key] = withEntry(rows, id, { ...(rows.get(id) as object), [field]: fromJsonValue(field, from) })
      else next[key] = from === null ? withoutEntry(rows, id) : withEntry(rows, id, new Map(from as []))
    }
  }
  return next as unknown as Board
}

function toJsonValue(value: unknown): unknown {
  return value instanceof Map ? [...value] : value
}

const fromJsonValue = (field: string, value: unknown) => (field === 'thumbs' ? new Map(value as []) : value)

/** Appends an entry to the moderator log, and drops the entries and undo data that exceed its limits. */
export function appendLogEntry(board: Board, event: Extract<BoardEvent, { type: 'acted' }>): Board {
  const { actId: id, kind, by, target, others = [], table = null, undo, at: when } = event
  const position = ([...board.acts.values()].at(-1)?.position ?? 0) + 1
  const acts = new Map(board.acts).set(id, {
    id,
    position,
    kind,
    by,
    at: when,
    target,
    others,
    table,
    undone: false,
    undoneBy: null,
    undo,
  })
  const old = [...acts.values()].filter((act) => act.table === table).at(-MAX_UNDOABLE - 1)
  if (old?.undo) acts.set(old.id, { ...old, undo: null })
  const [oldest = ''] = acts.keys()
  if (acts.size > MAX_LOG_ENTRIES) acts.delete(oldest)
  return { ...board, acts }
}

/**
 * The board as if a moderator's action had not happened, with its log entry marked as undone. Participants who have
 * voted since keep their votes.
 * @param whole - false only for undo events in older logs. If true, votes cast since the action move with their topic
 * when the undo merges or separates it, and anyone whom the undo removes from the board loses their votes.
 */
export function withActionUndone(board: Board, actId: Id, whole: boolean, by: Id | null = null): Board {
  const act = board.acts.get(actId)
  if (!act?.undo) return board

  const start = withoutHandsOfNextTopic(board, act)
  const unchanged = act.undo.filter((change) => !isVoteChange(change) || isUnchangedSince(board, change))
  const { board: base, places: changes } = whole
    ? revertMerges(start, act.undo, unchanged)
    : { board: start, places: unchanged }
  const back = whole ? cleanUpAfterUndo(restoreOldValues(base, changes), act.undo) : restoreOldValues(base, changes)
  const returned = unchanged
    .filter(({ path, from, to }) => path[0] === 'topics' && to === 'removed' && !(whole && from === 'discussed'))
    .map(({ path }) => path[1] ?? '')
  return markUndone(enforceVoteLimits(back, returned, whole ? votesSpent : totalVotesCastBy), actId, by)
}

export function markUndone(board: Board, actId: Id, undoneBy: Id | null): Board {
  return { ...board, acts: withFields(board.acts, actId, { undone: true, undoneBy, undo: null }) }
}

/** Log entries of these kinds are never undone, and don't block undoing earlier ones. */
const INFORMATIONAL_KINDS: ReadonlySet<string> = new Set([
  'moderator-back',
  'show-votes',
  ...commandTypesWhere(({ noUndo }) => noUndo === 'skip'),
])

/**
 * The latest entry of the moderator log, if it can be undone. Each table undoes its own actions, so pass `table` for
 * that table's latest entry. A `take-over` entry (someone became acting moderator) is skipped once that role has ended.
 */
export function lastUndoableAction({ acts, deputy }: Pick<Board, 'acts' | 'deputy'>, table?: number): Act | undefined {
  const isSkipped = ({ kind, at: since, undo, undone: isUndone }: Act) =>
    isUndone || (undo === null && INFORMATIONAL_KINDS.has(kind)) || (kind === 'take-over' && deputy?.at !== since)
  const concerns = (act: Act) => table === undefined || act.table === null || act.table === table
  const last = [...acts.values()].findLast((act) => concerns(act) && !isSkipped(act))
  return last?.undo && (table === undefined || last.table === table) ? last : undefined
}

export function undoableActionId(board: Board, table?: number): Id | null {
  return lastUndoableAction(board, table)?.id ?? null
}
