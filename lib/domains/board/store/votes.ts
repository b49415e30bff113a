import { diffMaps } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { mergedTable, upsertRows, upsertSql, voteTable } from './sql-tables-and-upserts.ts'

type Nested<V> = ReadonlyMap<Id, ReadonlyMap<Id, V>>

/** Compares two maps of maps. Returns the inner entries to write and those to delete, each with both of its keys. */
function diffNestedMaps<V>(before: Nested<V>, after: Nested<V>): { put: [Id, Id, V][]; gone: [Id, Id][] } {
  const rows = diffMaps(before, after)
  const put: [Id, Id, V][] = []
  const gone: [Id, Id][] = []

  for (const id of [...rows.put.map(([key]) => key), ...rows.gone]) {
    const cells = diffMaps(before.get(id) ?? new Map<Id, V>(), after.get(id) ?? new Map<Id, V>())
    for (const [inner, value] of cells.put) put.push([id, inner, value])
    for (const inner of cells.gone) gone.push([id, inner])
  }

  return { put, gone }
}

/**
 * Deletes the votes that were taken back between two states of a board. Returns the SQL that writes the other changed
 * votes, so that the caller can include it in its last statement: most batches write nothing else.
 */
export async function saveVotes(tx: Tx, boardId: Id, before: Board, after: Board): Promise<Prisma.Sql | null> {
  const { put, gone } = diffNestedMaps(before.ballots, after.ballots)

  const taken = gone.map(([participantId, topicId]) => ({ participantId, topicId }))
  // Not translated: a database table.
  await deleteVoteRows(tx, 'Vote', boardId, taken)

  const given = put.map(([participantId, topicId, votes]) => ({ participantId, topicId, votes }))
  return given.length > 0 ? upsertSql(voteTable, boardId, withSortKeys(given)) : null
}

export async function saveMergedVotes(tx: Tx, boardId: Id, before: Board, after: Board): Promise<void> {
  const { put, gone } = diffNestedMaps(before.merged, after.merged)

  const back = gone.map(([topicId, participantId]) => ({ participantId, topicId }))
  await deleteVoteRows(tx, 'MergedVote', boardId, back)

  const mergedVotes = put.map(([topicId, participantId, counts]) => ({ topicId, participantId, ...counts }))
  await upsertRows(tx, mergedTable, boardId, withSortKeys(mergedVotes))
}

type Cell = { participantId: Id; topicId: Id }

async function deleteVoteRows(
  tx: Tx,
  table: 'Vote' | 'MergedVote',
  boardId: Id,
  cells: readonly Cell[],
): Promise<void> {
  if (cells.length === 0) return

  const people = cells.map(({ participantId }) => participantId)
  const topicIds = cells.map(({ topicId }) => topicId)
  await tx.$executeRaw`
    DELETE FROM ${Prisma.raw(`"${table}"`)} v
    USING unnest(${people}::uuid[], ${topicIds}::uuid[]) AS t(participant, topic)
    WHERE v."boardId" = ${boardId}::uuid AND v."participantId" = t.participant AND v."topicId" = t.topic`
}

/** Pairs each row with a key made of its topic and participant ids. `upsertRows` sorts the rows by that key. */
function withSortKeys<T extends Cell>(rows: readonly T[]): [Id, T][] {
  return rows.map((row) => [`${row.topicId} ${row.participantId}`, row])
}

/** The participants whose RSVP is canceled, and who weren't checked in. That includes a guest in the RSVP's browser. */
export async function readCanceledParticipantIds(tx: Tx, boardId: Id): Promise<Set<Id>> {
  const rows = await tx.$queryRaw<{ id: Id }[]>`
    SELECT p."id" FROM "Rsvp" r, LATERAL (
        SELECT "id" FROM "Participant" WHERE "boardId" = r."eventId" AND "personId" = r."personId"
        UNION ALL
        SELECT "id" FROM "Participant" WHERE "boardId" = r."eventId" AND "id" = r."participantId" AND "personId" IS NULL) p
     WHERE r."eventId" = ${boardId}::uuid GROUP BY p."id" HAVING bool_and(r."status" = 'cancelled' AND r."cameAt" IS NULL)`
  return new Set(rows.map(({ id }) => id))
}
