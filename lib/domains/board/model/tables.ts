import { withFields } from './immutable-maps.ts'
import type { Board, Current, Round, TableState } from './state.ts'

// A room can be split into tables. They share phases, topics and votes; each has its own discussion.

export type Tables = Pick<Board, 'tableCount' | 'current' | 'speakerId' | 'otherTables'>

export function tableStateOf(board: Tables, table: number): TableState {
  return board.otherTables.get(String(table)) ?? board
}

export function withTableState(board: Board, table: number, change: Partial<TableState>): Board {
  if (table === 1) return { ...board, ...change }
  return { ...board, otherTables: withFields(board.otherTables, String(table), change) }
}

/** The numbers of a board's tables, from 1. */
export function tableNumbers({ tableCount }: Pick<Board, 'tableCount'>): number[] {
  return Array.from({ length: tableCount }, (_, at) => at + 1)
}

export function tableNumberOf(row: { table?: number | null } | undefined): number {
  return row?.table ?? 1
}

export type RunningTopic = Current & { table: number }

export function runningTopicsOf(board: Tables): RunningTopic[] {
  return tableNumbers(board).flatMap((table) => {
    const { current } = tableStateOf(board, table)
    return current ? { ...current, table } : []
  })
}

export function thumbVoteAtTable(board: Tables & Pick<Board, 'rounds'>, table: number): Round | undefined {
  return board.rounds.get(tableStateOf(board, table).current?.roundId ?? '')
}

/** The `table` field for a board event. Omitted if the room is not split, which keeps the format of older logs. */
export function tableFieldOf({ tableCount }: Pick<Board, 'tableCount'>, table: number): { table?: number } {
  return tableCount > 1 ? { table } : {}
}
