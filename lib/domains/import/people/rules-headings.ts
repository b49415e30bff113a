import type { Row } from '#domains/import/rules-table-rows'
import { isListItem, labelOf, mailLabel, type PastedLine } from './rules-pasted-lines.ts'
import { maySayNo, statusInWords } from './rules-status-in-words.ts'
import { addressesIn, isNameOf, isWrittenLikeName, partsOf, trimPunctuation } from './rules-words.ts'

/** With `isCell`, the line is a row of a table, where a word alone is more often a name than a heading. */
type ListLine = PastedLine & { isCell?: boolean }

type Heading = { text: string; level: number }

/** Where a line stands. `heading` is the last one above it, and `next` is the line below. */
type Place = { isBelowHeading: boolean; isAfterGap: boolean; heading: string; next: string }

/** The level of a heading without `#`, which is below all those of Markdown. */
const plainLevel = 7

/** For each line that is no heading, the heading that holds for it. That is empty above the first one. */
export function headingsByLine(lines: readonly ListLine[]): Map<number, string> {
  const byLine = new Map<number, string>()
  let open: Heading[] = []
  let holding = ''
  for (const [at, { line, text, isCell = false }] of lines.entries()) {
    const isBelowHeading = at > 0 && !byLine.has(lines[at - 1]?.line ?? 0)
    const isAfterGap = at === 0 || line > (lines[at - 1]?.line ?? 0) + 1
    const place = { isBelowHeading, isAfterGap, heading: open.at(-1)?.text ?? '', next: lines[at + 1]?.text ?? '' }
    if (!isHeading({ line, text, isCell }, place)) {
      byLine.set(line, holding)
      continue
    }

    const level = levelOf(text, place)
    open = [...open.filter((one) => one.level < level), { text, level }]
    // A no also holds for its subheadings, such as years.
    holding = mailLabel.test(text) ? holding : trimPunctuation(open.find((one) => maySayNo(one.text))?.text ?? text)
  }
  return byLine
}

/** Without `#`, a year or a line right below a heading is a subheading, unless it names a status of its own. */
function levelOf(text: string, { isBelowHeading, isAfterGap }: Place): number {
  const markdown = /^#{1,6}(?= )/.exec(text)
  if (markdown) return markdown[0].length

  const isSubheading = ((isBelowHeading && !isAfterGap) || !/\p{L}/u.test(text)) && !statusInWords(text)
  return isSubheading ? plainLevel + 1 : plainLevel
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

const looksLikeDomain = (text: string) => /\w\.[a-z]{2}/.test(text)

/** A line without an address is a heading, unless it looks like someone whose address is missing or mistyped. */
function isHeading({ text, isCell }: ListLine, { isBelowHeading, isAfterGap, heading, next }: Place): boolean {
  // `Unsubscribed (told cy@example.org):`
  if (text.includes('@')) return text.trimEnd().endsWith(':') && maySayNo(partsOf(text)[0] ?? '')
  if (isClearHeading(text)) return true
  // `Note: these unsubscribed`
  if (labelOf(text)) return isAfterGap && maySayNo(text.slice(labelOf(text).length))
  if (isCell || isBelowHeading || isListItem(text) || text.startsWith('(') || looksLikeDomain(text)) return false

  const [first, secondPart] = partsOf(text)
  if (!first || isNameOf(addressesIn(next)[0] ?? '', text)) return false

  // After a blank line, `Book Club` is a heading, and `Di Dunn (no email)` a person. In doubt, a no goes on.
  const isFullName = first.includes(' ') && isWrittenLikeName(first)
  if (isAfterGap) return !(isFullName && (secondPart || maySayNo(heading)))

  // Within a list, `Di` is a person if headings have their own form, or if the one above says no.
  return !(isFullName || secondPart || isMarked(heading) || maySayNo(heading))
}
