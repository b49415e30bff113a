import { mayBeAddress } from '#domains/import/rules-addresses'
import { labelOf, mailLabel, type PastedLine, withoutStatusLabel } from './rules-pasted-lines.ts'
import { maySayNo, statusInWords } from './rules-status-in-words.ts'
import { lettersOf, personStatusOfCell } from './rules-status-keywords.ts'
import { partsOf, trimPunctuation } from './rules-words.ts'

/** A line of a list, or a row of a table (`isCell`), of which `text` has only what may be a heading. */
export type ListLine = PastedLine & {
  /** Differs from `line` if the text has line breaks. */
  lastLine: number
  hasAddress: boolean
  /** Whether it is about the person above it. */
  isAboutAbove: boolean
  isCell: boolean
}

/** Where a line stands. `heading` is the last one above it, and `next` is the line below. */
export type Place = { isBelowHeading: boolean; isAfterGap: boolean; heading: string; next: string }

type Heading = { text: string; level: number }

/** The level of a heading without `#`, which is below all those of Markdown. */
const plainLevel = 7

export const isMarked = (text: string): boolean => /^#{1,6}[ \p{L}]|[:：][*_]{0,2}$/u.test(text.trim())

/** Whether a text has no other word than a status, as `Not going (2)`. */
export function isJustStatus(text: string): boolean {
  const [first = '', second] = partsOf(withoutStatusLabel(text))
  return second === undefined && personStatusOfCell(first, true) !== undefined
}

/** A heading begins with `#`, ends with a colon, or is just a status. It has an address only in a remark: `(ask a@…)`. */
export function isHeading({ text, isAboutAbove }: ListLine): boolean {
  if (isAboutAbove || mayBeAddress(text.replace(/\([^()\s]*\s[^()]*\)/g, ''))) return false

  // Not translated: people write this status in place of a missing address.
  return isMarked(text) || (isJustStatus(text) && lettersOf(text) !== 'noemail')
}

/** Whether a text without an address is marked as a heading, or begins with words about a status. */
export function mayBeHeading(text: string): boolean {
  return isMarked(text) || (!labelOf(text) && statusInWords(partsOf(text)[0] ?? '') !== undefined)
}

/** For each line that is no heading, the heading that holds for it. That is empty above the first one. */
export function headingsByLine(
  lines: readonly ListLine[],
  countsAsHeading: (line: ListLine, place: Place) => boolean,
): Map<number, string> {
  const byLine = new Map<number, string>()
  let open: Heading[] = []
  let holding = ''
  for (const [at, one] of lines.entries()) {
    const { line, text } = one
    const isBelowHeading = at > 0 && !byLine.has(lines[at - 1]?.line ?? 0)
    const isAfterGap = at === 0 || line > (lines[at - 1]?.line ?? 0) + 1
    const place = { isBelowHeading, isAfterGap, heading: open.at(-1)?.text ?? '', next: lines[at + 1]?.text ?? '' }
    if (!countsAsHeading(one, place)) {
      byLine.set(line, holding)
      continue
    }

    const level = levelOf(text, place)
    open = [...open.filter((other) => other.level < level), { text, level }]
    // A no also holds for its subheadings, such as years.
    holding = mailLabel.test(text) ? holding : trimPunctuation(open.find((other) => maySayNo(other.text))?.text ?? text)
  }
  return byLine
}

/** Without `#`, a year or a line right below a heading is a subheading, unless it names a status of its own. */
function levelOf(text: string, { isBelowHeading, isAfterGap }: Place): number {
  const markdown = /^#{1,6}(?=[ \p{L}])/u.exec(text)
  if (markdown) return markdown[0].length

  const isSubheading = ((isBelowHeading && !isAfterGap) || !/\p{L}/u.test(text)) && !statusInWords(text)
  return isSubheading ? plainLevel + 1 : plainLevel
}
