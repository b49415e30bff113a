import { withEntry, withFields, withoutEntry } from '#lib/board/model/entries'
import type { BoardEvent } from '#lib/board/model/events'
import { type Act, type Board, type Id, type UndoData, votesSpent } from '#lib/board/model/state'
import { votesCast, votesConflictWith } from '#lib/board/rules/votes'
import { cleanUpAfterUndo, enforceVoteLimits, revertMerges } from './rewind-votes.ts'

// A moderator's action is undone by restoring the fields that it changed. This works for every kind of action, and also
// detects whether those fields have changed since.

/** How many log entries keep their undo data, for the whole board and for each table. */
const UNDOABLE = 20
/** How many entries the moderator log keeps. */
const KEPT = 300

/** The maps whose rows are compared field by field. Names and texts are never undone. */
const ROWS = ['topics', 'lines', 'participants', 'rounds', 'otherTables'] as const
const WORDS: ReadonlySet<string> = new Set(['title', 'details', 'text', 'name'])
/** The maps whose entries are compared as a whole: a participant's ballot, or the votes of a merged topic. */
const WHOLES = ['ballots', 'merged'] as const
type NotUndone = 'version' | 'lastAt' | 'acts' | 'tableCount'
/** All other fields, each compared as a whole. */
const SCALARS = Object.keys({
  ...{ stage: true, phase: true, proposing: true, voting: true, sealed: true, settings: true, locked: true },
  ...{ closedAt: true, clock: true, lot: true, codeNumber: true, paperVoters: true, speakerId: true, deputy: true },
  current: true,
} satisfies Record<Exclude<keyof Board, (typeof ROWS | typeof WHOLES)[number] | NotUndone>, true>)

type Places = Record<string, unknown>

/** The fields that differ between two states, with their old and new values. Leaves out texts and the log. */
export function undoDataOf(before: Board, after: Board): UndoData {
  const places: { path: string[]; from: unknown; to: unknown }[] = []
  const note = (path: string[], from: unknown, to: unknown) => {
    if (from !== to && JSON.stringify(from) !== JSON.stringify(to))
      places.push({ path, from: from ?? null, to: to ?? null })
  }
  const was = before as unknown as Places
  const is = after as unknown as Places
  for (const key of SCALARS) note([key], was[key], is[key])
  for (const key of WHOLES) {
    if (before[key] === after[key]) continue
    for (const id of new Set([...before[key].keys(), ...after[key].keys()]))
      note([key, id], plain(before[key].get(id)), plain(after[key].get(id)))
  }
  for (const key of ROWS) {
    if (before[key] === after[key]) continue
    for (const [id, row] of after[key] as ReadonlyMap<Id, object>) noteRow(note, key, id, before[key].get(id), row)
  }
  return places
}

function noteRow(
  note: (path: string[], from: unknown, to: unknown) => void,
  key: string,
  id: Id,
  before: object | undefined,
  after: object,
): void {
  // Skips new rows, since no undoable action creates one.
  if (!before || before === after) return
  const was = before as Places
  const is = after as Places
  for (const field of Object.keys(after))
    if (!WORDS.has(field)) note([key, id, field], plain(was[field]), plain(is[field]))
}

/**
 * Whether an action can be undone: the values that it changed are still the same, no one would exceed their vote limit,
 * and the votes still fit the voting rules. Votes that have changed since do not prevent an undo, because a refusal
 * would reveal them. The exception is undoing a reset of the votes.
 */
export function mayUndo(board: Board, act: Act): boolean {
  if (!act.undo) return false
  if (act.undo.some((place) => (!isVotes(place) || act.kind === 'fresh-ballots') && !isAsLeft(board, place)))
    return false
  const back = withActUndone(board, act.id, true)
  if (votesConflictWith(board, back.settings)) return false
  return ![...back.ballots.keys()].some((id) => votesSpent(back, id) > back.settings.votesEach)
}

type Place = UndoData[number]
const isVotes = ({ path: [key = ''] }: Place) => (WHOLES as readonly string[]).includes(key)
const isAsLeft = (board: Board, { path, to }: Place) => inOrder(at(board, path)) === inOrder(to)

/**
 * Serializes a value with its fields and entries sorted, for comparison. Votes are read from the database in any order,
 * and jsonb reorders fields.
 */
function inOrder(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  // Lists of pairs come from maps (see `toJsonValue`), so their order does not matter.
  if (Array.isArray(value)) {
    const items = value.map(inOrder)
    return `[${(value.every(Array.isArray) ? items.toSorted() : items).join()}]`
  }
  const fields = Object.entries(value).map(([key, inner]) => `${JSON.stringify(key)}:${inOrder(inner)}`)
  return `{${fields.toSorted().join()}}`
}

function at(board: Board, [key = '', id, field]: readonly string[]): unknown {
  const value = (board as unknown as Places)[key]
  if (id === undefined) return value ?? null
  const row = (value as ReadonlyMap<Id, unknown>).get(id)
  if (field !== undefined) return plain((row as Places | undefined)?.[field]) ?? null
  return plain(row) ?? null
}

/** Restores the values from before an action. */
function rewind(board: Board, undo: UndoData): Board {
  const next = { ...board } as unknown as Record<string, ReadonlyMap<Id, unknown>>
  for (const { path, from } of undo) {
    const [key = '', id, field] = path
    if (id === undefined) next[key] = from as never
    else {
      const rows = next[key] ?? new Map()
      if (field !== undefined)
        next[key] = withEntry(rows, id, { ...(rows.get(id) as object), [field]: mapped(field, from) })
      else next[key] = from === null ? withoutEntry(rows, id) : withEntry(rows, id, new Map(from as []))
    }
  }
  return next as unknown as Board
}

/** Turns a map into a list of entries, for JSON. */
function plain(value: unknown): unknown {
  return value instanceof Map ? [...value] : value
}

const mapped = (field: string, value: unknown) => (field === 'thumbs' ? new Map(value as []) : value)

/** Appends an entry to the moderator log, and drops the entries and undo data that exceed its limits. */
export function appendLogEntry(board: Board, event: Extract<BoardEvent, { type: 'acted' }>): Board {
  const { actId: id, kind, by, target, table = null, undo, at: when } = event
  const position = ([...board.acts.values()].at(-1)?.position ?? 0) + 1
  const acts = new Map(board.acts).set(id, {
    id,
    position,
    kind,
    by,
    at: when,
    target,
    table,
    undone: false,
    undoneBy: null,
    undo,
  })
  const old = [...acts.values()].filter((act) => act.table === table).at(-UNDOABLE - 1)
  if (old?.undo) acts.set(old.id, { ...old, undo: null })
  const [oldest = ''] = acts.keys()
  if (acts.size > KEPT) acts.delete(oldest)
  return { ...board, acts }
}

/**
 * The board as if the action had not happened; the log marks it as undone. Participants who have voted since keep their
 * votes. With `whole`, these votes follow the rules for merged topics and removed participants.
 */
export function withActUndone(board: Board, actId: Id, whole: boolean, by: Id | null = null): Board {
  const act = board.acts.get(actId)
  if (!act?.undo) return board
  const asLeft = act.undo.filter((place) => !isVotes(place) || isAsLeft(board, place))
  const { board: base, places } = whole ? revertMerges(board, act.undo, asLeft) : { board, places: asLeft }
  const back = whole ? cleanUpAfterUndo(rewind(base, places), act.undo) : rewind(base, places)
  const returned = asLeft
    .filter(({ path, from, to }) => path[0] === 'topics' && to === 'removed' && !(whole && from === 'discussed'))
    .map(({ path }) => path[1] ?? '')
  return markUndone(enforceVoteLimits(back, returned, whole ? votesSpent : votesCast), actId, by)
}

/** Marks a log entry as undone, and drops its undo data. */
export function markUndone(board: Board, actId: Id, undoneBy: Id | null): Board {
  return { ...board, acts: withFields(board.acts, actId, { undone: true, undoneBy, undo: null }) }
}

/**
 * The kinds of log entries that are only informational. They are never undone, and don't block undoing earlier ones.
 */
const REPORTS: ReadonlySet<string> = new Set(['moderator-back', 'show-votes'])

/**
 * The log entry that can be undone now. Entries are undone in reverse order, separately for each table. A take-over
 * cannot be undone once that deputy's role has ended.
 * @param table - returns this table's own last entry, instead of the last one of the whole board
 */
export function lastAct({ acts, deputy }: Pick<Board, 'acts' | 'deputy'>, table?: number): Act | undefined {
  const isPassed = ({ kind, at: since, undo, undone: isUndone }: Act) =>
    isUndone || (undo === null && REPORTS.has(kind)) || (kind === 'take-over' && deputy?.at !== since)
  const concerns = (act: Act) => table === undefined || act.table === null || act.table === table
  const last = [...acts.values()].findLast((act) => concerns(act) && !isPassed(act))
  return last?.undo && (table === undefined || last.table === table) ? last : undefined
}

/** The id of the log entry that can be undone now, or null. */
export function undoableAct(board: Board, table?: number): Id | null {
  return lastAct(board, table)?.id ?? null
}
