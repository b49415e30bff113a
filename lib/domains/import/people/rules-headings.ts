import type { Row } from '#domains/import/rules-table-rows'
import { isListItem, labelOf, mailLabel, type PastedLine } from './rules-pasted-lines.ts'
import { addressesIn, isNameOf, isWrittenLikeName, maySayNo, partsOf, statusInWords, wordsIn } from './rules-words.ts'

/** With `isCell`, the line is a row of a table, where a word alone is more often a name than a heading. */
type ListLine = PastedLine & { isCell?: boolean }

type Heading = { text: string; level: number }

/** The level of a heading without `#`, which is below all those of Markdown. */
const plainLevel = 7

/** For each line that is no heading, the heading that holds for it. That is empty above the first one. */
export function headingsByLine(lines: readonly ListLine[]): Map<number, string> {
  const byLine = new Map<number, string>()
  let open: Heading[] = []
  let holding = ''
  for (const [at, { line, text }] of lines.entries()) {
    const isBelowHeading = at > 0 && !byLine.has(lines[at - 1]?.line ?? 0)
    if (!isHeading(lines, at, isBelowHeading, open.at(-1)?.text ?? '')) {
      byLine.set(line, holding)
      continue
    }

    const level = /^#{1,6}(?= )/.exec(text)?.[0].length ?? plainLevel
    open = [...open.filter((one) => one.level < level), { text, level }]
    // A no also holds for its subheadings, such as years.
    holding = mailLabel.test(text) ? holding : wordsIn(open.find((one) => maySayNo(one.text))?.text ?? text)
  }
  return byLine
}

/** A table's headings are rows with only a first cell. In a first column of statuses, that cell is someone's status. */
export function headingsOfTable(
  rows: readonly Row[],
  header: Row | undefined,
  statusColumn: number,
): { byLine: Map<number, string>; headings: PastedLine[] } {
  const lines = rows.map((row) => {
    const text = row === header || statusColumn === 1 ? '' : possibleHeadingIn(row)
    return { line: row.line, text, isCell: header !== undefined || row.width > 1 }
  })
  const byLine = headingsByLine(lines)
  return { byLine, headings: lines.filter(({ line }) => !byLine.has(line)) }
}

/** A row's only cell, or a sentence that was split at its commas and says no. Empty for other rows. */
export function possibleHeadingIn({ cells }: Row): string {
  if (cells.length === 1) return cells.join()

  const text = cells.at(-1)?.endsWith(':') ? cells.join(', ') : ''
  return maySayNo(text) ? text : ''
}

const isMarked = (text: string) => /^#{1,6} |[:：][*_]{0,2}$/.test(text.trim())

/** Whether a text without an address is a heading wherever it stands, by its form or because it names a status. */
export function isClearHeading(text: string): boolean {
  return isMarked(text) || (!labelOf(text) && statusInWords(partsOf(text)[0] ?? '') !== undefined)
}

/** A line without an address is a heading, unless it looks like someone whose address is missing or mistyped. */
function isHeading(lines: readonly ListLine[], at: number, isBelowHeading: boolean, current: string): boolean {
  const { line = 0, text = '', isCell } = lines[at] ?? {}
  if (text.includes('@')) return false
  if (isClearHeading(text)) return true
  if (isCell || isBelowHeading || isListItem(text) || labelOf(text) || /^\(|\w\.[a-z]{2}/.test(text)) return false

  const [first, remark] = partsOf(text)
  const [nextAddress = ''] = addressesIn(lines[at + 1]?.text ?? '')
  if (!first || isNameOf(nextAddress, text)) return false

  const isFullName = first.includes(' ') && isWrittenLikeName(first)
  const isAfterGap = at === 0 || line > (lines[at - 1]?.line ?? 0) + 1
  return isAfterGap ? !(isFullName && remark) : !(isFullName || remark || isMarked(current))
}
