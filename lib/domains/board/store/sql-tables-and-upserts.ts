import type {
  Act,
  Board,
  Id,
  Instant,
  Line,
  MergedVotes,
  Participant,
  Privacy,
  Round,
  Settings,
  ThumbValue,
  Topic,
} from '#domains/board/model/state'
import { boardSettingColumns } from '#domains/site/schema-board-defaults'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { type FlattenedColumns, flattenedColumnsOf, type OwnFields } from './board-row-mapping.ts'

// Not translated in this file: names of database tables.

type SqlTypes = Readonly<Record<string, string>>
/** Maps each field of `V` to its column's SQL type. `Elsewhere` lists the fields that have no column of that name. */
type Columns<V, Column extends string, Elsewhere extends keyof V = never> = {
  readonly [Field in Exclude<keyof V, Elsewhere>]: Field extends Column
    ? string
    : 'missing in prisma/schema/board.prisma'
}

/**
 * Describes how values of type `V` are stored in an SQL table. Times are `timestamptz` columns. `row` maps a value to
 * its columns, if their names differ from its fields.
 */
export type SqlTable<V> = {
  name: string
  columns: SqlTypes
  key: string[]
  row?: (value: V) => object
  /** Ranks a row for writing, lowest first. Order matters because PostgreSQL checks unique keys after each row. */
  writeOrder?: (value: V) => number
}

export const sqlTime = (at: Instant | null) => (at === null ? null : new Date(at).toISOString())

export const participantTable: SqlTable<Participant> = {
  name: 'Participant',
  columns: {
    id: 'uuid',
    personId: 'uuid',
    name: 'text',
    hasBoardName: 'boolean',
    joinedAt: 'timestamptz',
    removedAt: 'timestamptz',
    hidden: 'boolean',
    moderates: 'boolean',
    attended: 'boolean',
    attendedEarly: 'boolean',
    letIn: 'boolean',
    turnedDown: 'boolean',
    belonged: 'boolean',
    votesMoved: 'boolean',
    hadCanceled: 'boolean',
    listed: 'boolean',
    done: 'boolean',
    handAt: 'timestamptz',
    spoke: 'int',
    rating: 'int',
    table: 'int',
    writtenIn: 'jsonb',
  } satisfies Columns<Participant, Prisma.ParticipantScalarFieldEnum>,
  key: ['boardId', 'id'],
}

/** The Topic table's columns and their SQL types, except the three columns that store `Topic.carried`. */
export const topicColumns = {
  id: 'uuid',
  title: 'text',
  details: 'text',
  authorId: 'uuid',
  anonymous: 'boolean',
  status: '"TopicStatus"',
  position: 'int',
  proposedAt: 'timestamptz',
  discussedOrder: 'int',
  discussedAt: 'timestamptz',
  spentMs: 'int',
  continued: 'int',
  hidden: 'boolean',
  takenBack: 'boolean',
  mergedInto: 'uuid',
  rank: 'int',
  interest: 'int',
  sealedInterest: 'int',
  paperVotes: 'int',
  paperReleased: 'int',
  dropped: 'boolean',
  introducerId: 'uuid',
  table: 'int',
} satisfies Columns<Topic, Prisma.TopicScalarFieldEnum, 'carried'>

export const topicTable: SqlTable<Topic> = {
  name: 'Topic',
  columns: { ...topicColumns, carriedBoardId: 'uuid', carriedTopicId: 'uuid', carriedOwn: 'boolean' },
  key: ['boardId', 'id'],
  row: ({ carried, ...value }) => ({
    ...value,
    carriedBoardId: carried?.boardId ?? null,
    carriedTopicId: carried?.topicId ?? null,
    carriedOwn: carried?.own === true,
  }),
  // Unique keys forbid two running topics at a table, and two carried-over copies of one topic. So finished and removed
  // topics are written first, in case the same batch starts another topic or carries the same one over again.
  writeOrder: ({ status, carried }) => (status === 'discussing' ? 2 : carried && status !== 'removed' ? 1 : 0),
}

export const roundTable: SqlTable<Round> = {
  name: 'Round',
  columns: {
    id: 'uuid',
    topicId: 'uuid',
    openedAt: 'timestamptz',
    endsAt: 'timestamptz',
    countedIds: 'uuid[]',
    headCount: 'int',
    closedAt: 'timestamptz',
    outcome: '"Outcome"',
    actsAt: 'timestamptz',
  } satisfies Columns<Round, Prisma.RoundScalarFieldEnum, 'thumbs'>,
  key: ['boardId', 'id'],
}

export const lineTable: SqlTable<Line> = {
  name: 'Line',
  columns: {
    id: 'uuid',
    topicId: 'uuid',
    authorId: 'uuid',
    kind: '"LineKind"',
    text: 'text',
    position: 'int',
    hidden: 'boolean',
    removed: 'boolean',
    ownerId: 'uuid',
    due: 'date',
  } satisfies Columns<Line, Prisma.LineScalarFieldEnum>,
  key: ['boardId', 'id'],
}

export const actTable: SqlTable<Act> = {
  name: 'BoardAct',
  columns: {
    id: 'uuid',
    position: 'int',
    kind: 'text',
    by: 'uuid',
    at: 'timestamptz',
    target: 'uuid',
    others: 'uuid[]',
    table: 'int',
    undone: 'boolean',
    undoneBy: 'uuid',
    undo: 'jsonb',
  } satisfies Columns<Act, Prisma.BoardActScalarFieldEnum>,
  key: ['boardId', 'id'],
}

export const voteTable: SqlTable<{ topicId: Id; participantId: Id; votes: number }> = {
  name: 'Vote',
  columns: { topicId: 'uuid', participantId: 'uuid', votes: 'int' },
  key: ['boardId', 'topicId', 'participantId'],
}

export const mergedTable: SqlTable<MergedVotes & { topicId: Id; participantId: Id }> = {
  name: 'MergedVote',
  columns: { topicId: 'uuid', participantId: 'uuid', moved: 'int', released: 'int' },
  key: ['boardId', 'topicId', 'participantId'],
}

export const thumbTable: SqlTable<{ roundId: Id; participantId: Id; value: ThumbValue }> = {
  name: 'Thumb',
  columns: { roundId: 'uuid', participantId: 'uuid', value: '"ThumbValue"' },
  key: ['boardId', 'roundId', 'participantId'],
}

/** The Board table's columns and their SQL types: plain fields, settings, and nested objects that are flattened. */
export const boardColumns = {
  own: {
    version: 'int',
    stage: '"BoardStage"',
    phase: '"BoardPhase"',
    proposing: 'boolean',
    voting: 'boolean',
    sealed: 'boolean',
    locked: 'boolean',
    lastAt: 'timestamptz',
    closedAt: 'timestamptz',
    lot: 'int',
    codeNumber: 'int',
    paperVoters: 'int',
    speakerId: 'uuid',
    tableCount: 'int',
    tableNames: 'text[]',
  } satisfies Columns<OwnFields, Prisma.BoardScalarFieldEnum>,
  settings: boardSettingColumns satisfies Columns<Omit<Settings, keyof Privacy>, Prisma.BoardScalarFieldEnum>,
  parts: {
    deputyId: 'uuid',
    deputyAt: 'timestamptz',
    clockId: 'uuid',
    clockLengthMs: 'int',
    clockEndsAt: 'timestamptz',
    currentTopicId: 'uuid',
    timeboxId: 'uuid',
    timeboxNumber: 'int',
    timeboxLengthMs: 'int',
    timeboxEndsAt: 'timestamptz',
    timeboxLeftMs: 'int',
    clockStartedAt: 'timestamptz',
    roundId: 'uuid',
    otherTables: 'jsonb',
  } satisfies Columns<FlattenedColumns, Prisma.BoardScalarFieldEnum>,
}

// Column and table names come only from the definitions above. User input is always passed as a parameter.

const quoted = (name: string) => `"${name}"`

/** Picks the fields of a value that are columns, with times as ISO strings, as input for `jsonb_to_record`. */
function columnValuesOf(columns: SqlTypes, value: object): object {
  const entries = Object.entries(value).filter(([name]) => name in columns)
  return Object.fromEntries(entries.map(([name, at]) => [name, columns[name] === 'timestamptz' ? sqlTime(at) : at]))
}

/** SQL: the list of column names and types for the `AS` clause of `jsonb_to_record`. */
const columnDefinitionsSql = (columns: SqlTypes) =>
  Prisma.raw(
    Object.entries(columns)
      .map(([name, type]) => `${quoted(name)} ${type}`)
      .join(', '),
  )

/**
 * SQL: a row as a JSON object, with instants in milliseconds since 1970.
 * @param others - SQL expressions for the fields that are not plain columns
 * @param from - the alias of the SQL table, if the statement has several
 */
export function jsonObjectSql(columns: SqlTypes, others: Record<string, string> = {}, from?: string): Prisma.Sql {
  const own = Object.entries(columns).map(([name, type]) => {
    const column = from ? `${from}.${quoted(name)}` : quoted(name)
    return [name, type === 'timestamptz' ? epochMsSql(column) : column]
  })
  const fields = Object.entries({ ...Object.fromEntries(own), ...others })
  return Prisma.raw(`json_build_object(${fields.map(([name, sql]) => `'${name}', ${sql}`).join(', ')})`)
}

export const epochMsSql = (column: string): string => `(extract(epoch FROM ${column}) * 1000)::bigint`

export async function upsertRows<V extends object>(
  tx: Tx,
  table: SqlTable<V>,
  boardId: Id,
  put: readonly [Id, V][],
): Promise<void> {
  if (put.length > 0) await tx.$executeRaw(upsertSql(table, boardId, put))
}

/** Builds the INSERT … ON CONFLICT statement that `upsertRows` runs, with the rows sorted by `writeOrder`, then id. */
export function upsertSql<V extends object>(table: SqlTable<V>, boardId: Id, put: readonly [Id, V][]): Prisma.Sql {
  const writeOrderOf = (value: V) => table.writeOrder?.(value) ?? 0
  const sorted = put.toSorted(([a, one], [b, other]) => writeOrderOf(one) - writeOrderOf(other) || (a < b ? -1 : 1))
  const rows = sorted.map(([, value]) => columnValuesOf(table.columns, table.row?.(value) ?? value))
  const names = Object.keys(table.columns)
  const updates = names.filter((name) => !table.key.includes(name)).map((name) => `"${name}" = excluded."${name}"`)
  return Prisma.sql`
    ${prepared} INSERT INTO ${Prisma.raw(`"${table.name}" ("boardId", ${names.map(quoted).join(', ')})`)}
    SELECT ${boardId}::uuid, r.*
    FROM jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) AS r(${columnDefinitionsSql(table.columns)})
    ON CONFLICT (${Prisma.raw(table.key.map(quoted).join(', '))})
    DO UPDATE SET ${Prisma.raw(updates.join(', '))}`
}

export function boardUpdateSql(boardId: Id, board: Board): Prisma.Sql {
  const columns = { ...boardColumns.own, ...boardColumns.settings, ...boardColumns.parts }
  const row = columnValuesOf(columns, { ...board, ...board.settings, ...flattenedColumnsOf(board) })
  const updates = Object.keys(columns).map((name) => `"${name}" = r."${name}"`)
  return Prisma.sql`
    UPDATE "Board" SET ${Prisma.raw(updates.join(', '))}
    FROM jsonb_to_record(${JSON.stringify(row)}::jsonb) AS r(${columnDefinitionsSql(columns)})
    WHERE "id" = ${boardId}::uuid`
}

export async function deleteBoardRows(
  tx: Tx,
  table: 'Line' | 'Round' | 'BoardAct',
  boardId: Id,
  ids: readonly Id[],
): Promise<void> {
  if (ids.length === 0) return
  await tx.$executeRaw`
    DELETE FROM ${Prisma.raw(`"${table}"`)} WHERE "boardId" = ${boardId}::uuid AND "id" = ANY(${ids}::uuid[])`
}
