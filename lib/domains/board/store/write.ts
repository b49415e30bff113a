import type { LoggedEvent } from '#domains/board/model/board-events'
import { diffMaps } from '#domains/board/model/immutable-maps'
import type { Board, Id, Instant, Privacy, Round, Topic } from '#domains/board/model/state'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { notifySql } from '#lib/realtime/notify-and-listen'
import type { Answer } from './read.ts'
import {
  actTable,
  boardUpdateSql,
  deleteBoardRows,
  lineTable,
  participantTable,
  roundTable,
  sqlTime,
  thumbTable,
  topicTable,
  upsertRows,
} from './sql-tables-and-upserts.ts'
import { saveMergedVotes, saveVotes } from './votes.ts'

export type CommandLogEntry = {
  version: number
  commandId: Id
  participantId: Id | null
  type: string
  bodyHash: string
  answer: Answer
  events: LoggedEvent[]
  at: Instant
}

/**
 * Saves what changed between two states of a locked board, writes the command log, and notifies other processes. This
 * takes a few statements, however many commands ran. Parts that are the same object in both states are skipped.
 */
export async function saveBoard(
  tx: Tx,
  boardId: Id,
  before: Board,
  after: Board,
  entries: readonly CommandLogEntry[],
): Promise<void> {
  // Parent rows are written before their children. Rows are sorted, so that two writers cannot deadlock.
  await upsertRows(tx, participantTable, boardId, diffMaps(before.participants, after.participants).put)
  await saveTopics(tx, boardId, before, after)
  const rounds = diffMaps(before.rounds, after.rounds)
  // Not translated: a database table.
  await deleteBoardRows(tx, 'Round', boardId, rounds.gone)
  await upsertRows(tx, roundTable, boardId, rounds.put)
  const votes = await saveVotes(tx, boardId, before, after)
  await saveMergedVotes(tx, boardId, before, after)
  await saveThumbs(tx, boardId, before, rounds.put)
  const lines = diffMaps(before.lines, after.lines)
  // Not translated: a database table. Deleting comes first, since a new line can have a deleted one's position.
  await deleteBoardRows(tx, 'Line', boardId, lines.gone)
  await upsertRows(tx, lineTable, boardId, lines.put)
  const acts = diffMaps(before.acts, after.acts)
  await deleteBoardRows(tx, 'BoardAct', boardId, acts.gone)
  await upsertRows(tx, actTable, boardId, acts.put)
  await savePrivacy(tx, boardId, before.settings, after.settings)
  await saveBoardRowAndNotify(tx, boardId, after, entries, votes)
}

async function saveTopics(tx: Tx, boardId: Id, before: Board, after: Board): Promise<void> {
  const { put } = diffMaps(before.topics, after.topics)
  // A unique key allows one running topic per table, and is checked row by row. Two tables may swap topics in one
  // batch, so topics that change tables are first saved as open.
  const leaving = put.flatMap(([id, { status, table }]): [Id, Topic][] => {
    const was = before.topics.get(id)
    return was?.status === 'discussing' && status === was.status && table !== was.table
      ? [[id, { ...was, status: 'open' }]]
      : []
  })
  await upsertRows(tx, topicTable, boardId, leaving)
  await upsertRows(tx, topicTable, boardId, put)
}

async function savePrivacy(tx: Tx, id: Id, before: Privacy, { notesHidden, chathamHouse }: Privacy): Promise<void> {
  if (notesHidden !== before.notesHidden || chathamHouse !== before.chathamHouse)
    await tx.event.updateMany({ where: { id }, data: { notesHidden, chathamHouse } })
}

async function saveThumbs(tx: Tx, boardId: Id, before: Board, rounds: readonly [Id, Round][]): Promise<void> {
  for (const [roundId, round] of rounds) {
    const { put, gone } = diffMaps(before.rounds.get(roundId)?.thumbs ?? new Map(), round.thumbs)
    if (gone.length > 0)
      await tx.$executeRaw`
        DELETE FROM "Thumb" WHERE "boardId" = ${boardId}::uuid AND "roundId" = ${roundId}::uuid
          AND "participantId" = ANY(${gone}::uuid[])`
    const rows = put.map(([participantId, value]) => [participantId, { roundId, participantId, value }] as const)
    await upsertRows(
      tx,
      thumbTable,
      boardId,
      rows.map(([id, row]) => [id, row]),
    )
  }
}

/**
 * Saves the board's row, the votes and the command log, and notifies other processes. It is a single statement to save
 * time, because every batch runs it while holding the board's lock.
 */
async function saveBoardRowAndNotify(
  tx: Tx,
  boardId: Id,
  board: Board,
  entries: readonly CommandLogEntry[],
  votes: Prisma.Sql | null,
): Promise<void> {
  const log = JSON.stringify(entries.map((entry) => ({ ...entry, at: sqlTime(entry.at) })))
  await tx.$executeRaw`
    ${prepared} WITH ${votes ? Prisma.sql`voted AS (${votes}),` : Prisma.empty} logged AS (
      INSERT INTO "BoardCommand" ("boardId", "version", "commandId", "participantId", "type", "bodyHash", "answer",
        "events", "at")
      SELECT ${boardId}::uuid, r."version", r."commandId", r."participantId", r."type", r."bodyHash", r."answer",
        r."events", r."at"
      FROM jsonb_to_recordset(${log}::jsonb) AS r("version" int, "commandId" uuid, "participantId" uuid, "type" text,
        "bodyHash" text, "answer" jsonb, "events" jsonb, "at" timestamptz)
    ), saved AS (${boardUpdateSql(boardId, board)})
    ${notifySql('quorum_board', `${boardId}:${board.version}`)}`
}
