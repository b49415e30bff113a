import { wholeItemKeyOf } from '#lib/text/find-in-markdown'
import { isUntitled } from './rules-headings.ts'
import { findItemLines, type ItemLine } from './rules-item-lines.ts'
import { passagesOf } from './rules-passages.ts'
import { hasContent, withoutPassages } from './rules-remove-items.ts'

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
  /** The items whose lines are found also when they are mended. Those that are gone must be ones that the notes took. */
  items: readonly BoardText[]
  /** Knows all else that is gone, by its `wholeItemKeyOf`. Only that very wording counts. */
  isGoneWording?: ((key: string) => boolean) | undefined
}

export type GoneLine = ItemLine<BoardText>

/** A wording that is both gone and shown is shown. */
const isGoneLine = ({ words, items }: GoneLine) => hasContent(words) && items.every(({ isGone }) => isGone)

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

/** Removes the lines of those texts that an editor added from the board, and that have gone from it since. */
export function withoutGoneAdditions(markdown: string, board: BoardTexts, added: readonly string[]): string {
  const gone = added.filter((text) => board.isGoneWording?.(wholeItemKeyOf(text))).map(asGone)
  const shown = board.items.filter(({ isGone }) => !isGone)

  return withoutPassages(markdown, findGoneLines(markdown, { items: [...gone, ...shown] }))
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
