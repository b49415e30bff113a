import { fail } from '#lib/result'
import { maxRows, tooManyRows } from './view.ts'

/** A row that is not empty, with the line on which it starts. Only `width` counts the empty cells at its end. */
export type Row = { line: number; cells: string[]; width: number }

/** Trims the cells and drops the empty end, since a spreadsheet may save all its columns. Null for an empty row. */
export function rowOf(line: number, all: readonly string[]): Row | null {
  const cells = all.slice(0, all.findLastIndex((cell) => cell.trim()) + 1).map((cell) => cell.trim())
  return cells.length > 0 ? { line, cells, width: all.length } : null
}

export const maxColumns = 500
export const headerSearchRows = 30

/** The CSV and Excel parsers stop after this many rows. */
export const maxRowsRead = maxRows + headerSearchRows

export function tooManyRowsError(message = tooManyRows()): ReturnType<typeof fail> {
  return fail('too-large', 'list-too-large', message)
}

export function unreadableFileError(message: string): ReturnType<typeof fail> {
  return fail('invalid', 'unreadable-file', message)
}

/** The item with the highest score; the first one in a tie. */
export function maxBy<T>(items: readonly T[], score: (item: T) => number): T | undefined {
  return items.map((item) => ({ item, score: score(item) })).sort((a, b) => b.score - a.score)[0]?.item
}
