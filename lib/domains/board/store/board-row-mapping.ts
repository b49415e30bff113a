import type {
  Act,
  Board,
  Current,
  Id,
  Instant,
  Line,
  Meeting,
  MergedVotes,
  Participant,
  Round,
  Settings,
  TableState,
  ThumbValue,
  Topic,
} from '#domains/board/model/state'
import { IDLE_TABLES } from '#domains/board/model/state'
import type { EventStatus } from '#domains/events/rules-status'

type InOtherSqlTables = 'topics' | 'ballots' | 'merged' | 'rounds' | 'lines' | 'participants' | 'acts'

/** The fields of `Board` that are stored as plain columns of the SQL table Board. */
export type OwnFields = Omit<Board, InOtherSqlTables | 'settings' | 'deputy' | 'clock' | 'current' | 'otherTables'>

/** The Board columns that store nested objects: the acting moderator, the phase's timer and each table's topic. */
export type FlattenedColumns = CurrentColumns & {
  deputyId: Id | null
  deputyAt: Instant | null
  clockId: Id | null
  clockLengthMs: number | null
  clockEndsAt: Instant | null
  /** The state of table 2 and higher, by table number. Only tables with a topic or a speaker are stored. */
  otherTables: Record<Id, CurrentColumns & { speakerId: Id | null }> | null
}

type CurrentColumns = {
  currentTopicId: Id | null
  timeboxId: Id | null
  timeboxNumber: number | null
  timeboxLengthMs: number | null
  timeboxEndsAt: Instant | null
  timeboxLeftMs: number | null
  clockStartedAt: Instant | null
  roundId: Id | null
}

/** The result of the statement in `readBoard`. */
export type StoredBoardRow = {
  own: OwnFields
  settings: Settings
  parts: FlattenedColumns
  status: EventStatus
  now: Instant
  joinCode: string | null
  meeting: Omit<Meeting, 'offsets'>
  revision: number
  topics: Topic[]
  votes: [participantId: Id, topicId: Id, votes: number][]
  merged: [topicId: Id, participantId: Id, moved: number, released: number][]
  rounds: Omit<Round, 'thumbs'>[]
  thumbs: [roundId: Id, participantId: Id, value: ThumbValue][]
  lines: Line[]
  participants: Participant[]
  acts: Act[]
}

export function boardFromRows({ own, settings, parts, ...rows }: StoredBoardRow): Board {
  const { topics, votes, merged, rounds, thumbs, lines, participants, acts } = rows
  const raised = toNestedMap<ThumbValue>(thumbs ?? [])
  const moved = (merged ?? []).map(([topicId, participantId, count, released]): [Id, Id, MergedVotes] => [
    topicId,
    participantId,
    { moved: count, released },
  ])
  const mergedVotes = toNestedMap(moved)
  // A merged topic without votes has no MergedVote rows, but still needs an entry in `board.merged`.
  for (const { id, mergedInto } of topics ?? [])
    if (mergedInto !== null && !mergedVotes.has(id)) mergedVotes.set(id, new Map())
  return {
    ...own,
    settings,
    clock: phaseTimerFromColumns(parts),
    deputy: actingModeratorFromColumns(parts),
    current: currentTopicFromColumns(parts),
    otherTables: otherTablesFromColumns(parts),
    topics: indexRowsById(topics),
    ballots: toNestedMap(votes ?? []),
    merged: mergedVotes,
    rounds: indexRowsById((rounds ?? []).map((round) => ({ ...round, thumbs: raised.get(round.id) ?? new Map() }))),
    lines: indexRowsById(lines),
    participants: indexRowsById(participants),
    acts: indexRowsById(acts),
  }
}

export function flattenedColumnsOf({ deputy, clock, current, otherTables }: Board): FlattenedColumns {
  const busy = [...otherTables].flatMap(([number, table]) =>
    table.current || table.speakerId
      ? [[number, { ...currentTopicColumnsOf(table.current), speakerId: table.speakerId }] as const]
      : [],
  )
  return {
    deputyId: deputy?.id ?? null,
    deputyAt: deputy?.at ?? null,
    clockId: clock?.id ?? null,
    clockLengthMs: clock?.lengthMs ?? null,
    clockEndsAt: clock?.endsAt ?? null,
    ...currentTopicColumnsOf(current),
    otherTables: busy.length > 0 ? Object.fromEntries(busy) : null,
  }
}

function currentTopicColumnsOf(current: Current | null): CurrentColumns {
  const { timebox } = current ?? {}
  return {
    currentTopicId: current?.topicId ?? null,
    timeboxId: timebox?.id ?? null,
    timeboxNumber: timebox?.number ?? null,
    timeboxLengthMs: timebox?.lengthMs ?? null,
    timeboxEndsAt: timebox?.endsAt ?? null,
    timeboxLeftMs: timebox?.leftMs ?? null,
    clockStartedAt: current?.clockStartedAt ?? null,
    roundId: current?.roundId ?? null,
  }
}

function actingModeratorFromColumns({ deputyId: id, deputyAt: at }: FlattenedColumns): Board['deputy'] {
  return id === null || at === null ? null : { id, at }
}

function phaseTimerFromColumns({
  clockId: id,
  clockLengthMs: lengthMs,
  clockEndsAt: endsAt,
}: FlattenedColumns): Board['clock'] {
  return id === null || lengthMs === null || endsAt === null ? null : { id, lengthMs, endsAt }
}

function otherTablesFromColumns({ otherTables }: FlattenedColumns): Board['otherTables'] {
  const busy = Object.entries(otherTables ?? {}).map(([number, parts]): [Id, TableState] => [
    number,
    { current: currentTopicFromColumns(parts), speakerId: parts.speakerId },
  ])
  return new Map([...IDLE_TABLES, ...busy])
}

function currentTopicFromColumns(parts: CurrentColumns): Current | null {
  const { currentTopicId: topicId, timeboxId: id, timeboxNumber: number, timeboxLengthMs: lengthMs } = parts
  if (topicId === null || id === null || number === null || lengthMs === null) return null
  const timebox = { id, number, lengthMs, endsAt: parts.timeboxEndsAt, leftMs: parts.timeboxLeftMs }
  return { topicId, timebox, clockStartedAt: parts.clockStartedAt, roundId: parts.roundId }
}

function toNestedMap<V>(rows: readonly [Id, Id, V][]): Map<Id, Map<Id, V>> {
  const maps = new Map<Id, Map<Id, V>>()
  for (const [outer, inner, value] of rows) {
    const map = maps.get(outer) ?? new Map<Id, V>()
    maps.set(outer, map.set(inner, value))
  }
  return maps
}

function indexRowsById<T extends { id: Id }>(rows: readonly T[] | null): Map<Id, T> {
  return new Map((rows ?? []).map((row) => [row.id, row]))
}
