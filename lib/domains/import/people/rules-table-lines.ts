import { mayBeAddress } from '#domains/import/rules-addresses'
import type { Row } from '#domains/import/rules-table-rows'
import type { ListLine } from './rules-headings.ts'
import { isAboutPerson } from './rules-pasted-lines.ts'
import { maySayNo } from './rules-status-in-words.ts'

// A table's rows as the lines of a list, since people put headings and remarks between them too.

export const hasAddressInCell = ({ cells }: Row): boolean => cells.some(mayBeAddress)

/** The text of a row that may be a heading, or else empty. `No emails, please:` has two cells, but may be one too. */
export function possibleHeadingIn({ cells }: Row): string {
  if (cells.length === 1) return cells.join()

  const text = cells.at(-1)?.endsWith(':') ? cells.join(', ') : ''
  return maySayNo(text) ? text : ''
}

type Table = { header: Row | undefined; statusColumn: number; personAbove: ReadonlyMap<number, number> }

export function listLineOf(row: Row, { header, statusColumn, personAbove }: Table): ListLine {
  const { line, cells, width } = row
  return {
    line,
    lastLine: line + cells.join('').split('\n').length - 1,
    // In a first column of statuses, a row's only cell is someone's status.
    text: row === header || statusColumn === 1 ? '' : possibleHeadingIn(row),
    hasAddress: hasAddressInCell(row),
    isAboutAbove: personAbove.has(line),
    isCell: header !== undefined || width > 1,
  }
}

/**
 * For each row that is about the person above it, that person's line.
 * @param textLines - the file's lines, if it has any, since a row doesn't keep its indentation
 */
export function personAboveByLine(rows: readonly Row[], textLines: readonly string[]): Map<number, number> {
  const textOf = ({ line, cells }: Row) => textLines[line - 1] ?? cells.join(' ')
  const found = new Map<number, number>()
  let person: Row | undefined
  for (const [at, row] of rows.entries()) {
    const isRightBelow = row.cells.length === 1 && rows[at - 1]?.line === row.line - 1
    if (person && isRightBelow && isAboutPerson(textOf(person), textOf(row))) found.set(row.line, person.line)
    else person = row
  }
  return found
}
