import type { Element, ElementContent, RootContent } from 'hast'
import {
  attendanceLabel,
  factsLine,
  prefixOf,
  proposerLine,
  structuralHeading,
} from '#domains/notes/text/rules-headings'
import { firstWithoutHidden, type Phrase } from '#domains/notes/text/rules-text-matching'
import { isHeading } from '#lib/markdown/headings'
import { actionItemsIn, labelsOfLists } from './view-action-items.ts'
import {
  blockTextOf,
  firstParagraphOf,
  isBoldOrEndsWithColon,
  isElement,
  isList,
  linesOf,
  listsIn,
  textWithout,
} from './view-blocks.ts'
import { textsOfPart } from './view-group-blocks-by-label.ts'
import { isShortLineAboveList, topicBodyOf } from './view-outline.ts'

/** What lists quote of a topic without a takeaway: its first plain statement, or else a decision, or else a question. */
export function firstNoteOf(nodes: readonly RootContent[], hidden: readonly Phrase[] = []): string | null {
  const { parts } = topicBodyOf(nodes)
  const labels = labelsOfLists(nodes.filter(isElement))
  const namesOfAttendees = [...labels].flatMap(([list, label]) => (label === 'attendance' ? linesOf(list) : []))
  const skipped = new Set([...actionItemsIn(nodes.filter(isElement)), ...namesOfAttendees])

  const notes = parts.flatMap(({ kind, blocks }) => (kind === 'text' ? notesOfBlocks(blocks, skipped) : []))
  const statements = notes.filter((note) => !/[?？]$/.test(note))
  const decisions = parts.filter(({ kind }) => kind === 'decisions').flatMap(textsOfPart)

  return firstWithoutHidden([...statements, ...decisions, ...notes], hidden)
}

/** Each note starts with its lead-ins, because without one such as "Myths:" it could say the opposite. */
function notesOfBlocks(blocks: readonly Element[], skipped: ReadonlySet<Element>): string[] {
  const notes: string[] = []
  let leadIn = ''

  for (const [at, block] of blocks.entries()) {
    if (isList(block)) notes.push(...notesOfList(block, leadIn, skipped))
    if (block.tagName !== 'p') {
      leadIn = isHeading(block) ? asLeadIn(block) : ''
      continue
    }

    for (const line of unwrappedLinesOf(block)) {
      if (isBoldOrEndsWithColon(line) || isShortLineAboveList(block, blocks[at + 1])) leadIn += asLeadIn(line)
      else if (isQuotable(line)) notes.push(leadIn + blockTextOf(line))
      else if (isBareLink(line)) leadIn = ''
    }
  }

  return notes
}

function notesOfList(list: Element, outerLeadIn: string, skipped: ReadonlySet<Element>): string[] {
  let leadIn = outerLeadIn

  return linesOf(list).flatMap((item) => {
    const line = firstParagraphOf(item)
    if (skipped.has(item) || attendanceLabel.test(blockTextOf(line))) return []

    const nested = listsIn(item).flatMap((inner) => notesOfList(inner, leadIn + asLeadIn(line), skipped))
    if (!isBoldOrEndsWithColon(line)) return isQuotable(line) ? [leadIn + blockTextOf(line), ...nested] : nested

    if (listsIn(item).length === 0) leadIn = outerLeadIn + asLeadIn(line)
    return nested
  })
}

/** A line as the start of a quote. Empty if it adds nothing, like "Notes". */
function asLeadIn(line: Element): string {
  const words = blockTextOf(line)
  if (structuralHeading.test(words) || attendanceLabel.test(words) || !(words.endsWith(':') || isQuotable(line)))
    return ''

  return /[:：.!?？]$/.test(words) ? `${words} ` : `${words}: `
}

/** A paragraph's lines. A long one that goes on in lowercase was only wrapped, and half of it could mislead. */
function unwrappedLinesOf(block: Element): Element[] {
  const lines: Element[] = []
  let above = ''

  for (const line of linesOf(block)) {
    const words = blockTextOf(line)
    if (/^.{55,}[^.!?:]$/.test(above) && /^(?!https?:)\p{Ll}/u.test(words))
      lines.at(-1)?.children.push(...line.children)
    else lines.push(line)
    above = words
  }

  return lines
}

function isQuotable(line: Element): boolean {
  const words = blockTextOf(line)
  if (proposerLine.test(words) || factsLine.test(words) || attendanceLabel.test(prefixOf(words))) return false

  return !isBareLink(line) && !hasStruckWords(line)
}

/** Also true for a link after a label, such as "Slides:". */
const isBareLink = (line: Element) => !/[\p{L}\p{N}]/u.test(textOutsideLinks(line).replace(/^[^:]{1,30}:/, ''))

const textOutsideLinks = (line: Element) => textWithout(line, ({ tagName }) => tagName === 'a')

/** As plain text, they would read as if they still held. */
const hasStruckWords = (node: ElementContent): boolean =>
  isElement(node) && (node.tagName === 'del' || node.children.some(hasStruckWords))
