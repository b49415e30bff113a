import { applyEvents } from '#domains/board/decide/decide'
import type { LoggedEvent } from '#domains/board/model/board-events'
import { type Board, type Instant, newBoard, type Settings } from '#domains/board/model/state'
import { withEmptyTexts } from './logged-events.ts'

/** An accepted command in the log. `at` is the board's `lastAt` after it. */
export type LogRow = { at: Instant; events: readonly LoggedEvent[] }

/** Rebuilds a board from its log, in order of version, with empty names and texts. */
export function replay(settings: Settings, createdAt: Instant, rows: readonly LogRow[]): Board {
  return rows.reduce(
    (board, row) => applyEvents(board, row.events.map(withEmptyTexts), row.at),
    newBoard(settings, createdAt),
  )
}

/** Empties all names and texts, to compare a board with a replayed one. */
export function withoutWords(board: Board): Board {
  return {
    ...board,
    tableNames: board.tableNames.map(() => ''),
    topics: mapped(board.topics, (topic) => ({ ...topic, title: '', details: '' })),
    lines: mapped(board.lines, (line) => ({ ...line, text: '' })),
    participants: mapped(board.participants, (participant) => ({ ...participant, name: '' })),
  }
}

function mapped<V>(map: ReadonlyMap<string, V>, change: (value: V) => V): ReadonlyMap<string, V> {
  return new Map([...map].map(([id, value]) => [id, change(value)]))
}
