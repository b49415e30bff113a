import { wholeItemKeyOf } from '#lib/text/find-in-markdown'
import { textMarkdown } from './rules.ts'
import { isUntitled } from './rules-headings.ts'
import { findItemLines, type ItemLine } from './rules-item-lines.ts'
import { passagesOf } from './rules-passages.ts'
import { hasWords, withoutPassages } from './rules-remove-items.ts'

// Decides which lines of the notes must go, because their items were hidden, withdrawn or rewritten on the board.

/** A title, a line of details or a line of a board. `id` is that of its topic or line, if that is known. */
export type BoardText = {
  id: string | null
  text: string
  isGone: boolean
  /** What its author has rewritten it to. */
  newText?: string
}

export type BoardTexts = {
  /** What the board shows, and what has gone since the notes took it. Their lines are found also when they are mended. */
  items: readonly BoardText[]
  /** Knows all else that is gone, by its `wholeItemKeyOf`. Only that very wording counts. */
  isGoneWording?: ((key: string) => boolean) | undefined
}

export type GoneLine = ItemLine<BoardText>

/** A wording that is both gone and shown is shown. */
const isGoneLine = ({ words, items }: GoneLine) => hasWords(words) && items.every(({ isGone }) => isGone)

const asGone = (text: string): BoardText => ({ id: null, text, isGone: true })

function goneWordingsIn(lines: readonly string[], { isGoneWording }: BoardTexts): string[] {
  if (!isGoneWording) return []

  return passagesOf(lines).flatMap(({ readings }) => readings.filter((words) => isGoneWording(wholeItemKeyOf(words))))
}

export function findGoneLines(markdown: string, board: BoardTexts): GoneLine[] {
  const lines = markdown.split('\n')
  const gone = [...goneWordingsIn(lines, board).map(asGone), ...board.items.filter(({ isGone }) => isGone)]
  if (gone.length === 0) return []

  // Gone items come first, so that a line in doubt goes.
  return findItemLines(lines, [...gone, ...board.items.filter(({ isGone }) => !isGone)]).filter(isGoneLine)
}

const idsIn = (lines: readonly GoneLine[]): string[] =>
  lines.flatMap(({ items }) => items.flatMap(({ id }) => id ?? []))

/** `newIds` are the items that the notes no longer count as taken: their lines have gone, or are now someone else's. */
export type FollowedBoard = { markdown: string; gone: GoneLine[]; newIds: string[] }

/** Removes the lines of gone items. With `mayRewrite`, those that their authors rewrote get the new words instead. */
export function followBoard(markdown: string, items: readonly BoardText[], mayRewrite: boolean): FollowedBoard {
  const gone = findGoneLines(markdown, { items })

  // If the new words were there before, that line isn't their author's to take back.
  const rewritten = items.map((item) => (item.newText ? { ...item, text: item.newText, isGone: false } : item))
  const others = findItemLines(withoutPassages(markdown, gone).split('\n'), rewritten)
  const doubledIds = idsIn(others).filter((id) => items.some((item) => item.id === id && item.newText))

  const lines = markdown.split('\n')
  const rewrites = gone.filter((line) => {
    const item = line.items.find(({ id, newText }) => newText && !doubledIds.includes(id ?? ''))
    if (!mayRewrite || !item?.newText || line.isMergedTitle) return false

    lines[line.at] = withNewWords(lines[line.at] ?? '', line, item.newText)
    return true
  })

  const hadLine = findItemLines(markdown.split('\n'), items).flatMap((line) => line.items)
  const leftIds = hadLine.flatMap(({ id, isGone }) => (isGone && id && !idsIn(rewrites).includes(id) ? id : []))
  const removed = gone.filter((line) => !rewrites.includes(line))

  return { markdown: withoutPassages(lines.join('\n'), removed), gone, newIds: [...leftIds, ...doubledIds] }
}

/** Keeps the line's marker, label, owner and date. */
function withNewWords(line: string, { written, words }: GoneLine, text: string): string {
  const from = line.lastIndexOf(written) + written.indexOf(words)
  return line.slice(0, from) + textMarkdown(text) + line.slice(from + words.length)
}

/** `fromBoard` marks a draft that the board wrote. */
export type Version = { markdown: string; fromBoard: boolean }

/**
 * Returns a function that removes gone items from a version, or from an editor's text. Lines of the saved notes stay.
 * @param versions - the site keeps only hashes of withdrawn words, but finds the words in these, and so their mended forms
 */
export function makeOlderTextFilter(
  board: BoardTexts,
  saved: string,
  versions: readonly Version[],
): (markdown: string) => string {
  const shown = board.items.filter(({ isGone }) => !isGone)
  const goneWords = versions.flatMap(({ markdown, fromBoard }) => {
    const lines = markdown.split('\n')
    return [...goneWordingsIn(lines, board), ...(fromBoard ? wordsOfOtherLines(lines, shown) : [])]
  })
  const kept = passagesOf(saved.split('\n')).map(({ written }) => ({ id: null, text: written, isGone: false }))
  const items = [...board.items, ...[...new Set(goneWords)].map(asGone), ...kept]

  return (markdown) => withoutPassages(markdown, findGoneLines(markdown, { ...board, items }))
}

/** In a draft that the board wrote, a line that stands for nothing on it has gone. */
function wordsOfOtherLines(lines: readonly string[], items: readonly BoardText[]): string[] {
  const known = new Set(findItemLines(lines, items).map(({ at }) => at))
  return passagesOf(lines).flatMap(({ at, written }) => (known.has(at) || isUntitled(written) ? [] : written))
}
