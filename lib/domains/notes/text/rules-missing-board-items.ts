import { makeTextInNotesTest } from '#lib/text/find-in-markdown'
import {
  type BoardNotes,
  buildNotesDraftMarkdown,
  type DraftLine,
  type DraftTopic,
  lineMarkdown,
  splitByReached,
} from './rules.ts'
import {
  findTopLevelSection,
  findUntitledLine,
  hasHeading,
  makeTopicFinder,
  type SoughtTopic,
  sectionsIn,
} from './rules-find-in-notes.ts'
import { draftHeadingOf } from './rules-headings.ts'

/** A board item that the notes lack: a topic, its note, link, takeaway or action, or a closing round's takeaway. */
export type MissingItem = { topic: SoughtTopic; line: DraftLine | null } | { topic: null; line: DraftLine }

export const textOfMissingItem = ({ topic, line }: MissingItem): string => line?.text ?? topic?.title ?? ''

export function makeItemInNotesTest(markdown: string): (item: MissingItem) => boolean {
  const has = makeTextInNotesTest(markdown)
  const find = makeTopicFinder(markdown.split('\n'))
  return (item) =>
    has(textOfMissingItem(item), item.line?.earlier) ||
    (item.topic !== null && !item.line && find(item.topic) !== undefined)
}

/** A board's items in the order of the draft. Those of one topic share the object `topic`. */
export function boardItemsOf({ topics, closing }: BoardNotes): MissingItem[] {
  const itemsOf = ({ lines, ...rest }: DraftTopic): MissingItem[] => {
    const topic = { ...rest, lines: [] }
    return [null, ...lines].map((line) => ({ topic, line }))
  }
  const { reached, left } = splitByReached(topics)
  return [...reached.flatMap(itemsOf), ...closing.map((line) => ({ topic: null, line })), ...left.flatMap(itemsOf)]
}

export function missingBoardItems(markdown: string, board: BoardNotes): MissingItem[] {
  const has = makeItemInNotesTest(markdown)
  return boardItemsOf(board).filter((item) => !has(item))
}

/** Inserts a block after the last non-empty line before `at`. A list item joins a list that ends there. */
function insertBlock(lines: readonly string[], at: number, block: string): string[] {
  const end = lines.slice(0, at).findLastIndex((line) => line.trim() !== '') + 1
  const joins = end === 0 || (/^ *- /.test(block) && /^(?:- | {2})/.test(lines[end - 1] ?? ''))
  const isTight = lines[end]?.trim() && !block.startsWith(' ')
  return lines.toSpliced(end, 0, ...(joins ? [] : ['']), ...block.split('\n'), ...(isTight ? [''] : []))
}

function withMissingTopic(lines: string[], topic: SoughtTopic): string[] {
  const wasReached = topic.discussedOrder !== null
  const draft = buildNotesDraftMarkdown([topic]).trim()
  const own = wasReached ? draft : draft.replace(/^.*\n\n/, '')

  const untitled = findUntitledLine(lines, topic)
  if (untitled !== undefined) return lines.toSpliced(untitled, 1, ...own.split('\n'))

  const left = findTopLevelSection(lines, 'notReached')
  if (wasReached) return insertBlock(lines, (findTopLevelSection(lines, 'takeaway') ?? left)?.from ?? lines.length, own)
  return left ? insertBlock(lines, left.next, own) : insertBlock(lines, lines.length, draft)
}

/** @param lines - only those of one topic: its section, or its item under "Not reached" */
function withBoardLine(lines: string[], line: DraftLine): string[] {
  const [own, ...subsections] = sectionsIn(lines)
  if (!own) return insertBlock(lines, lines.length, lineMarkdown(line, lines.length > 0 ? '  ' : ''))

  const { kind } = line
  if (kind === 'note') return insertBlock(lines, own.next, lineMarkdown(line))

  const group = subsections.find((one) => hasHeading(one, kind))
  if (group) return insertBlock(lines, group.next, lineMarkdown(line))

  const heading = `${'#'.repeat(Math.min(own.level + 1, 6))} ${draftHeadingOf(kind)}`
  return insertBlock(lines, own.to, `${heading}\n\n${lineMarkdown(line)}`)
}

function withItemsOfTopic(before: string[], topic: SoughtTopic, added: readonly DraftLine[]): string[] {
  const found = makeTopicFinder(before)(topic)
  const lines = found ? before : withMissingTopic(before, topic)
  if (added.length === 0) return lines

  // An unclosed code block hides even a heading that was just added.
  const { from = lines.length, to = lines.length } = found ?? makeTopicFinder(lines)(topic) ?? {}
  return lines.toSpliced(from, to - from, ...added.reduce(withBoardLine, lines.slice(from, to)))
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
  for (const topic of new Set(items.map((item) => item.topic))) {
    const added = items.filter((item) => item.topic === topic).flatMap(({ line }) => line ?? [])
    lines = topic ? withItemsOfTopic(lines, topic, added) : added.reduce(withTakeaway, lines)
  }
  return lines.join('\n')
}
