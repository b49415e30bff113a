import { isMarked, type ListLine } from './rules-headings.ts'
import { isOrMaySayNo } from './rules-status-in-words.ts'
import { rememberingResults, trimPunctuation } from './rules-words.ts'

// The three cases in which a line without an address makes other people wait. `headingAbove` has the heading of each line
// that is none. The results are by the line of a person who waits.

/** The line because of which someone waits, and whether they stand above or below it. */
export type UnclearLine = { text: string; side: 'above' | 'below' }

type HeadingAbove = ReadonlyMap<number, string>

const isAfterBlank = (lines: readonly ListLine[], at: number) =>
  (lines[at]?.line ?? 0) > (lines[at - 1]?.lastLine ?? Infinity) + 1

const firstPersonIn = (lines: readonly ListLine[], headingAbove: HeadingAbove): number =>
  lines.findIndex(({ line, hasAddress }) => hasAddress && headingAbove.has(line))

/** A no without a colon, right below a person, may be their status or a heading. Both sides wait. */
export function aroundUnmarkedNo(lines: readonly ListLine[], headingAbove: HeadingAbove): Map<number, UnclearLine> {
  const waiting = new Map<number, UnclearLine>()
  const start = firstPersonIn(lines, headingAbove)
  const isUnmarkedHeading = ({ line, text }: ListLine) => !headingAbove.has(line) && !isMarked(text)
  // A list that begins with such a heading shows how it writes them.
  if (start < 0 || lines.slice(0, start).some(isUnmarkedHeading)) return waiting

  let section: UnclearLine | null = null
  let neighbor: number | null = null
  for (const [at, one] of lines.entries()) {
    if (isAfterBlank(lines, at)) neighbor = null
    if (headingAbove.has(one.line)) {
      if (one.hasAddress) neighbor = one.line
      if (section) waiting.set(one.line, section)
      continue
    }

    // Under another no, both readings leave the same people out.
    const above = headingAbove.get(lines[at - 1]?.line ?? 0)
    const mayBeStatus: boolean = above !== undefined && !isAfterBlank(lines, at) && (!!section || !isOrMaySayNo(above))
    const text = trimPunctuation(one.text)
    section = mayBeStatus && isUnmarkedHeading(one) && isOrMaySayNo(text) ? { text, side: 'below' } : null
    if (section && neighbor) waiting.set(neighbor, { text, side: 'above' })
    neighbor = null
  }
  return waiting
}

/** Under a no, words after a blank line may be a heading that ends it. Those below wait, until the next heading. */
export function belowEndOfNo(lines: readonly ListLine[], headingAbove: HeadingAbove): Map<number, UnclearLine> {
  const waiting = new Map<number, UnclearLine>()
  const saysNo = rememberingResults(isOrMaySayNo)
  let unclear: UnclearLine | null = null
  for (const [at, { line, text, hasAddress }] of lines.entries()) {
    const heading = headingAbove.get(line)
    if (heading === undefined) unclear = null
    else if (!hasAddress && isAfterBlank(lines, at) && /\p{L}/u.test(text) && saysNo(heading))
      unclear = { text: trimPunctuation(text), side: 'below' }
    else if (unclear) waiting.set(line, unclear)
  }
  return waiting
}

/** Within a list, words that may say no, after a blank line and right above a person, make that paragraph wait. */
export function inParagraphOfNo(lines: readonly ListLine[], headingAbove: HeadingAbove): Map<number, string> {
  const waiting = new Map<number, string>()
  const start = firstPersonIn(lines, headingAbove)
  let words = ''
  for (const [at, { line, text, hasAddress }] of lines.entries()) {
    const heading = headingAbove.get(line)
    if (heading === undefined) words = ''
    else if (isAfterBlank(lines, at)) {
      const isAbovePerson = at > start && !hasAddress && lines[at + 1]?.hasAddress
      words = isAbovePerson && isOrMaySayNo(text) && !isOrMaySayNo(heading) ? trimPunctuation(text) : ''
    } else if (words) waiting.set(line, words)
  }
  return waiting
}
