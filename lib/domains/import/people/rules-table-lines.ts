import { mayBeAddress } from '#domains/import/rules-addresses'
import type { Row } from '#domains/import/rules-table-rows'
import type { ListLine } from './rules-headings.ts'
import { isAboutPersonAbove } from './rules-pasted-lines.ts'
import { maySayNo } from './rules-status-in-words.ts'

// A table's rows as the lines of a list, since people put headings and remarks between them too.

export const hasAddressInCell = ({ cells }: Row): boolean => cells.some(mayBeAddress)

/** A row's only cell, or a sentence that was split at its commas and says no. Empty for other rows. */
export function possibleHeadingIn({ cells }: Row): string {
  if (cells.length === 1) return cells.join()

  const text = cells.at(-1)?.endsWith(':') ? cells.join(', ') : ''
  return maySayNo(text) ? text : ''
}

export function listLineOf(
  row: Row,
  { hasHeader, mayBeHeading }: { hasHeader: boolean; mayBeHeading: boolean },
): ListLine {
  const { line, cells, width } = row
  return {
    line,
    lastLine: line + cells.join('').split('\n').length - 1,
    text: mayBeHeading ? possibleHeadingIn(row) : '',
    hasAddress: hasAddressInCell(row),
    isCell: hasHeader || width > 1,
  }
}

/**
 * The rows that are about the person right above them, by their line.
 * @param textLines - the file's lines, if it has any, since a row doesn't keep its indentation
 */
export function rowsAboutPersonAbove(rows: readonly Row[], textLines: readonly string[]): Map<number, string> {
  const textOf = ({ line, cells }: Row) => textLines[line - 1] ?? cells.join(' ')
  const found = rows.filter((row, at) => {
    const above = rows[at - 1]
    return (
      row.cells.length === 1 && above?.line === row.line - 1 && isAboutPersonAbove(textOf(above), textOf(row), true)
    )
  })
  return new Map(found.map(({ line, cells }) => [line, cells.join()]))
}
