import {
  type BoardNotes,
  buildNotesDraftMarkdown,
  type DraftLine,
  type DraftTopic,
  lineMarkdown,
  splitByReached,
} from './rules.ts'
import { draftHeadingOf, type HeadingKind, isBoardFactsLine, kindOfLabel, writtenHeadingsOf } from './rules-headings.ts'
import { normalizeForMatching } from './rules-text-matching.ts'

/** A board item that the notes lack: a topic, its note, link, takeaway or action, or a closing round's takeaway. */
export type MissingItem = { topic: DraftTopic; line: DraftLine | null } | { topic: null; line: DraftLine }

export const textOfMissingItem = ({ topic, line }: MissingItem): string => line?.text ?? topic?.title ?? ''

/** Normalizes a Markdown line and strips its heading or list marker. */
const withoutMarker = (line: string) =>
  normalizeForMatching(line.replace(/^\s*(?:(?:#{1,6}|[*+-]|\d+[.)]|\[[ x]\]) +)*/i, ''))

const isWord = (token = '') => /[\p{L}\p{N}]/u.test(token)

/**
 * Returns a function that tells whether a board item's text is in the notes. The text counts only if it has punctuation
 * or a line's start or end on both sides, so it is not just part of a longer phrase. A text of one or two words must
 * also start its line, since it could easily appear by chance.
 */
export function makeItemInNotesTest(markdown: string): (missingItem: MissingItem) => boolean {
  const lines = `\n${markdown
    .split('\n')
    .flatMap((line) => [withoutMarker(line), normalizeForMatching(line)])
    .join('\n')}\n`
  return (missingItem) => {
    const words = normalizeForMatching(textOfMissingItem(missingItem))
    const isShort = words.trim().split(' ').length <= 2
    for (let at = lines.indexOf(words); at >= 0; at = lines.indexOf(words, at + 1)) {
      const [before, after] = [lines[at - 1], lines[at + words.length]]
      if ((isShort ? before === '\n' : !isWord(before)) && !isWord(after)) return true
    }
    return false
  }
}

/** The board's items that are missing from the notes, in the order of the draft. */
export function missingBoardItems(markdown: string, { topics, closing }: BoardNotes): MissingItem[] {
  const itemsOf = ({ lines, ...rest }: DraftTopic): MissingItem[] => {
    const topic = { ...rest, lines: [] }
    return [null, ...lines].map((line) => ({ topic, line }))
  }
  const { reached, left } = splitByReached(topics)
  const has = makeItemInNotesTest(markdown)
  return [
    ...reached.flatMap(itemsOf),
    ...closing.map((text): MissingItem => ({ topic: null, line: { kind: 'takeaway', text } })),
    ...left.toSorted((a, b) => (b.votes ?? 0) - (a.votes ?? 0)).flatMap(itemsOf),
  ].filter((missingItem) => !has(missingItem))
}

/** A section's line indexes: `from` is its heading, `next` the next heading, `to` the end of its subsections. */
type Section = { title: string; level: number; from: number; next: number; to: number; isBoardTopic: boolean }

function hasBoardFactsBelow(lines: readonly string[], heading: number): boolean {
  const below =
    lines
      .slice(heading + 1, heading + 3)
      .find((line) => line.trim())
      ?.trim() ?? ''
  const italic = /^[*_](.+)[*_]$/.exec(below)?.[1]
  return isBoardFactsLine(italic ?? below, italic !== undefined)
}

function sectionsIn(lines: readonly string[]): Section[] {
  let isCode = false
  const headings = lines.flatMap((line, from) => {
    if (/^ {0,3}(?:```|~~~)/.test(line)) isCode = !isCode
    const level = isCode ? 0 : (/^(#{1,6}) /.exec(line)?.[1]?.length ?? 0)
    return level > 0 ? [{ title: withoutMarker(line), level, from }] : []
  })
  return headings.map((heading, at) => ({
    ...heading,
    isBoardTopic: heading.level === 2 && hasBoardFactsBelow(lines, heading.from),
    next: headings[at + 1]?.from ?? lines.length,
    to: headings.find(({ level }, other) => other > at && level <= heading.level)?.from ?? lines.length,
  }))
}

/** Inserts a block after the last non-empty line before `at`. A list item joins a list that ends there. */
function insertBlock(lines: readonly string[], at: number, block: string): string[] {
  const end = lines.slice(0, at).findLastIndex((line) => line.trim() !== '') + 1
  const joins = end === 0 || (/^ *- /.test(block) && /^(?:- | {2})/.test(lines[end - 1] ?? ''))
  const isTight = lines[end]?.trim() && !block.startsWith(' ')
  return lines.toSpliced(end, 0, ...(joins ? [] : ['']), ...block.split('\n'), ...(isTight ? [''] : []))
}

const hasHeading = ({ title, isBoardTopic }: Section, kind: HeadingKind) =>
  !isBoardTopic && writtenHeadingsOf(kind).some((heading) => normalizeForMatching(heading) === title)

const findTopLevelSection = (lines: readonly string[], kind: HeadingKind) =>
  sectionsIn(lines).find((one) => one.level <= 2 && hasHeading(one, kind))

const sectionOf = (lines: readonly string[], { title }: DraftTopic) =>
  sectionsIn(lines).find(
    (one) => one.title === normalizeForMatching(title) && (one.isBoardTopic || !kindOfLabel(title)),
  )

function findUndiscussedTopicLine(lines: readonly string[], { title }: DraftTopic): number {
  const { from = 0, to = 0 } = findTopLevelSection(lines, 'notReached') ?? {}
  const [plain, withVotes] = [normalizeForMatching(title), `${normalizeForMatching(title)}( `]
  const isItem = (line: string) =>
    line.startsWith('- ') && (withoutMarker(line) === plain || withoutMarker(line).startsWith(withVotes))
  return lines.findIndex((line, at) => at > from && at < to && isItem(line))
}

/** Whether the notes have a topic's heading, or list it as not reached. */
export function hasTopic(lines: readonly string[], topic: DraftTopic): boolean {
  return sectionOf(lines, topic) !== undefined || findUndiscussedTopicLine(lines, topic) >= 0
}

function withMissingTopic(lines: string[], topic: DraftTopic): string[] {
  if (hasTopic(lines, topic)) return lines
  const [draft, left] = [buildNotesDraftMarkdown([topic]).trim(), findTopLevelSection(lines, 'notReached')]
  if (topic.discussedOrder !== null)
    return insertBlock(lines, (findTopLevelSection(lines, 'takeaway') ?? left)?.from ?? lines.length, draft)
  return left ? insertBlock(lines, left.next, draft.replace(/^.*\n\n/, '')) : insertBlock(lines, lines.length, draft)
}

function withBoardLineUnderTopic(lines: string[], topic: DraftTopic, line: DraftLine): string[] {
  const [own, item] = [sectionOf(lines, topic), findUndiscussedTopicLine(lines, topic)]
  if (!own) {
    const end = lines.findIndex((text, at) => at > item && !text.startsWith('  '))
    return insertBlock(lines, item < 0 || end < 0 ? lines.length : end, lineMarkdown(line, item < 0 ? '' : '  '))
  }
  const { kind } = line
  if (kind === 'note') return insertBlock(lines, own.next, lineMarkdown(line))
  const group = sectionsIn(lines).find((one) => hasHeading(one, kind) && one.from > own.from && one.from < own.to)
  if (group) return insertBlock(lines, group.next, lineMarkdown(line))
  return insertBlock(
    lines,
    own.to,
    `${'#'.repeat(Math.min(own.level + 1, 6))} ${draftHeadingOf(kind)}\n\n${lineMarkdown(line)}`,
  )
}

function withTakeaway(lines: string[], line: DraftLine): string[] {
  const takeaways = findTopLevelSection(lines, 'takeaway')
  if (takeaways) return insertBlock(lines, takeaways.next, lineMarkdown(line))
  return insertBlock(
    lines,
    findTopLevelSection(lines, 'notReached')?.from ?? lines.length,
    `## ${draftHeadingOf('takeaway')}\n\n${lineMarkdown(line)}`,
  )
}

/** Inserts missing board items into the notes where a generated draft has them, adding their topics if needed. */
export function withMissingItems(markdown: string, items: readonly MissingItem[]): string {
  let lines = markdown.trim() === '' ? [] : markdown.split('\n')
  for (const { topic, line } of items) {
    if (topic) lines = withMissingTopic(lines, topic)
    if (line) lines = topic ? withBoardLineUnderTopic(lines, topic, line) : withTakeaway(lines, line)
  }
  return lines.join('\n')
}
