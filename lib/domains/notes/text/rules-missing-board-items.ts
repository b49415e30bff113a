import {
  type BoardNotes,
  buildNotesDraftMarkdown,
  type DraftLine,
  type DraftTopic,
  lineMarkdown,
  splitByReached,
} from './rules.ts'
import { type BoardInNotes, type FoundTopic, findBoardInNotes } from './rules-find-in-notes.ts'
import { draftHeadingOf } from './rules-headings.ts'
import { findTopLevelSection, hasHeading, sectionsIn } from './rules-sections.ts'

/**
 * A board item that the notes lack: a topic, its note, link, takeaway or action, or a closing round's takeaway. It is a part of
 * `board`, which all items share, since finding one in the notes takes the others too.
 */
export type MissingItem = { board: BoardNotes } & (
  | { topic: DraftTopic; line: DraftLine | null }
  | { topic: null; line: DraftLine }
)

export const textOfMissingItem = ({ topic, line }: MissingItem): string => line?.text ?? topic?.title ?? ''

/** Returns a function that finds an item's board in the notes, and looks only once. */
export function makeBoardFinder(markdown: string): (item: MissingItem) => BoardInNotes {
  let found: BoardInNotes | undefined
  return ({ board }) => (found ??= findBoardInNotes(markdown.split('\n'), board))
}

/** A topic whose title was reworded is in the notes if its lines are. */
export function makeItemInNotesTest(markdown: string): (item: MissingItem) => boolean {
  const find = makeBoardFinder(markdown)
  return (item) => {
    const { has, placeOf } = find(item)
    if (item.line) return has(item.line)

    return item.topic !== null && (has(item.topic) || placeOf(item.topic)?.isUntitled === false)
  }
}

/** The board's items that the notes lack, in the order of the draft. */
export function missingBoardItems(markdown: string, { topics, closing }: BoardNotes): MissingItem[] {
  const { reached, left } = splitByReached(topics)
  const board = { topics: [...reached, ...left], closing }
  const itemsOf = (topic: DraftTopic): MissingItem[] =>
    [...(topic.hasNoTitle ? [] : [null]), ...topic.lines].map((line) => ({ board, topic, line }))

  const isInNotes = makeItemInNotesTest(markdown)
  const takeaways = closing.map((line) => ({ board, topic: null, line }))
  return [...reached.flatMap(itemsOf), ...takeaways, ...left.flatMap(itemsOf)].filter((item) => !isInNotes(item))
}

/** Inserts a block after the last non-empty line before `at`. A list item joins a list that ends there. */
function insertBlock(lines: readonly string[], at: number, block: string): string[] {
  const end = lines.slice(0, at).findLastIndex((line) => line.trim() !== '') + 1
  const joins = end === 0 || (/^ *- /.test(block) && /^(?:- | {2})/.test(lines[end - 1] ?? ''))
  const isTight = lines[end]?.trim() && !block.startsWith(' ')
  return lines.toSpliced(end, 0, ...(joins ? [] : ['']), ...block.split('\n'), ...(isTight ? [''] : []))
}

/** A topic as a draft writes it, without its lines: its section, or its item under "Not reached". */
function linesOfTopic(topic: DraftTopic): string[] {
  const lines = buildNotesDraftMarkdown([{ ...topic, lines: [] }])
    .trim()
    .split('\n')
  return topic.discussedOrder === null ? lines.slice(2) : lines
}

function withNewTopic(lines: string[], topic: DraftTopic, block: string): string[] {
  const left = findTopLevelSection(lines, 'notReached')
  if (topic.discussedOrder !== null)
    return insertBlock(lines, (findTopLevelSection(lines, 'takeaway') ?? left)?.from ?? lines.length, block)

  return insertBlock(lines, left?.next ?? lines.length, left ? block : `## ${draftHeadingOf('notReached')}\n\n${block}`)
}

/** @param lines - only those of one topic: its section, or its item under "Not reached" */
function withBoardLine(lines: string[], line: DraftLine): string[] {
  const [own, ...subsections] = sectionsIn(lines)
  if (!own) return insertBlock(lines, lines.length, lineMarkdown(line, '  '))

  const { kind } = line
  if (kind === 'note') return insertBlock(lines, own.next, lineMarkdown(line))

  const group = subsections.find((one) => hasHeading(one, kind))
  if (group) return insertBlock(lines, group.next, lineMarkdown(line))

  const heading = `${'#'.repeat(Math.min(own.level + 1, 6))} ${draftHeadingOf(kind)}`
  return insertBlock(lines, own.to, `${heading}\n\n${lineMarkdown(line)}`)
}

/** What is added to one topic. `place` is missing if the notes lack that topic. */
type Addition = { topic: DraftTopic; added: DraftLine[]; place: FoundTopic | undefined }

/** Works from the end, so that only the ends of enclosing places move. */
function withAdditionsInPlace(before: readonly string[], additions: readonly Addition[]): string[] {
  const placed = additions.flatMap(({ place, ...rest }) => (place ? { ...rest, ...place } : []))
  const lines = [...before]

  for (const { topic, added, from, to, isUntitled } of placed.sort((a, b) => b.from - a.from)) {
    const own = lines.slice(from, to)
    const titled = isUntitled && !topic.hasNoTitle ? own.toSpliced(0, 1, ...linesOfTopic(topic)) : own
    const filled = added.reduce(withBoardLine, titled)

    lines.splice(from, own.length, ...filled)
    for (const outer of placed) if (outer.to >= to) outer.to += filled.length - own.length
  }
  return lines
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
  const find = makeBoardFinder(markdown)
  const linesOf = (topic: DraftTopic | null) => items.flatMap((item) => (item.topic === topic && item.line) || [])
  const additions = [...new Map(items.map((item) => [item.topic, item]))].flatMap(([topic, item]) =>
    topic ? { topic, added: linesOf(topic), place: find(item).placeOf(topic) } : [],
  )

  let lines = withAdditionsInPlace(markdown.trim() === '' ? [] : markdown.split('\n'), additions)
  for (const { topic, added, place } of additions)
    if (!place) lines = withNewTopic(lines, topic, added.reduce(withBoardLine, linesOfTopic(topic)).join('\n'))

  return linesOf(null).reduce(withTakeaway, lines).join('\n')
}
