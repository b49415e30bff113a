import { withFields, withoutEntry } from '#domains/board/model/immutable-maps'
import type { Board, Id } from '#domains/board/model/state'
import { tableNumberOf, tableStateOf, thumbVoteAtTable, withTableState } from '#domains/board/model/tables'
import { removeHandAndSpeakerFromUndo } from './participants-in-undo-data.ts'

/** Sets the number of tables. A running topic continues at table 1. People at a removed table must choose again. */
export function setTables(board: Board, tableCount: number): Board {
  const unseated = [...board.participants.values()].filter(
    ({ table }) => table !== null && (tableCount === 1 || table > tableCount),
  )
  const left = unseated.reduce((next, { id }) => moveParticipantToTable(next, id, null), board)
  return { ...left, tableCount, topics: withFields(board.topics, board.current?.topicId ?? '', { table: 1 }) }
}

/**
 * Moves a participant to a table. If that is a different table, they lose their raised hand, their speaker role and
 * their thumb in an open vote. Undo does not restore these.
 */
export function moveParticipantToTable(board: Board, id: Id, table: number | null): Board {
  const moves = tableNumberOf(board.participants.get(id)) !== tableNumberOf({ table })
  const left = moves
    ? { ...withoutThumb(withoutSpeakerRole(board, id), id), acts: removeHandAndSpeakerFromUndo(board.acts, id) }
    : board
  return { ...left, participants: withFields(left.participants, id, moves ? { table, handAt: null } : { table }) }
}

export function withoutSpeakerRole(board: Board, id: Id): Board {
  const table = tableNumberOf(board.participants.get(id))
  return tableStateOf(board, table).speakerId === id ? withTableState(board, table, { speakerId: null }) : board
}

/** Removes a participant's thumb from their table's thumb vote, unless that vote has closed. */
export function withoutThumb(board: Board, id: Id): Board {
  const round = thumbVoteAtTable(board, tableNumberOf(board.participants.get(id)))
  if (round?.closedAt !== null || !round.thumbs.has(id)) return board
  return { ...board, rounds: withFields(board.rounds, round.id, { thumbs: withoutEntry(round.thumbs, id) }) }
}

export function withTableName(board: Board, number: number, name: string): Board {
  const length = Math.max(number, board.tableNames.length)
  const tableNames = Array.from({ length }, (_, at) => (at === number - 1 ? name : (board.tableNames[at] ?? '')))
  return { ...board, tableNames }
}
